package io.mobula.data.csv;

import io.mobula.data.Column;
import io.mobula.data.plan.Sink;
import io.mobula.data.text.PlainCsv;
import io.mobula.data.text.Spans.Span;
import io.mobula.data.text.Surveyor;
import io.mobula.data.text.TextFiles;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Consecutive rows of one file, and how to read them. As a survey, it counts the rows with bad values. */
record CsvPiece(Layout layout, Span span, List<Field> fields, CsvOptions options)
        implements Surveyor.Work<Tally.Count> {
    /**
     * A column of the table in this file.
     *
     * @param decimal null if the values do not show it, as {@code dates} is
     */
    record Field(
            Column column,
            int index,
            @Nullable Character decimal,
            @Nullable String dates) implements Serializable {}

    @Override
    public long bytes() {
        return span.bytes();
    }

    @Override
    public Sink.Output<Tally.Count> run() {
        try {
            return new Sink.Output<>(convert(null), span.rows());
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /**
     * Converts the rows, and writes them if there is an output. Returns those that it has skipped for their values.
     *
     * @throws IOException only if writing fails
     */
    Tally.Count convert(@Nullable PlainCsv out) throws IOException {
        List<CellConverter> converters = fields.stream()
                .map(field -> new CellConverter(
                        field.column().type(),
                        Objects.requireNonNullElse(field.decimal(), '.'),
                        new DateSpelling(Objects.requireNonNullElse(field.dates(), CsvOptions.DAY_FIRST)),
                        options.nulls()))
                .toList();
        var bad = new Tally.Count();
        var values = new ArrayList<@Nullable String>();
        long rows = 0;
        try (CsvReader reader = open()) {
            for (CsvRow row = next(reader); row != null; row = next(reader)) {
                if (row.isEmpty()
                        ? !options.keepEmptyRows()
                        : layout.misfit(row).isPresent()) continue;
                rows++;
                values.clear();
                String problem = convert(row, converters, values);
                if (problem == null) {
                    if (out != null) out.add(values);
                } else if (options.skipBadRows()) bad.add(row.line(), problem);
                else
                    throw layout.file()
                            .error(
                                    row.line(),
                                    problem
                                            + ". Correct it, or set the option types, nulls, decimal, dates or skipBadRows");
            }
        }
        if (rows != span.rows()) throw layout.file().error(span.line(), "its rows have changed while it was read");
        return bad;
    }

    private CsvReader open() {
        try {
            return layout.read(span.start(), span.line());
        } catch (IOException e) {
            throw layout.file().error(e);
        }
    }

    private @Nullable CsvRow next(CsvReader reader) {
        try {
            return reader.offset() < span.end() ? reader.next() : null;
        } catch (IOException e) {
            throw layout.file().error(e);
        }
    }

    /** Returns what is wrong with a value, or null. */
    private @Nullable String convert(CsvRow row, List<CellConverter> converters, List<@Nullable String> values) {
        for (int i = 0; i < converters.size(); i++) {
            String cell = row.cell(fields.get(i).index());
            if (cell == null || converters.get(i).isNull(cell)) {
                values.add(null);
                continue;
            }
            String value = converters.get(i).convert(cell);
            Column column = fields.get(i).column();
            if (value == null)
                return "column " + TextFiles.quote(column.name()) + " has " + TextFiles.quote(cell) + ", which is no "
                        + column.type();
            values.add(value);
        }
        return null;
    }
}
