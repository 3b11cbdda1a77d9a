package io.mobula.data.csv;

import io.mobula.data.Column;
import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.csv.CsvPiece.Field;
import io.mobula.data.file.InputFile;
import io.mobula.data.text.Notes;
import io.mobula.data.text.Surveyor;
import io.mobula.data.text.TextFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The first pass over all files of a pattern. It finds the table's columns and the pieces that shards read. */
public final class CsvSurvey {
    private final CsvOptions options;
    private final Notes notes = new Notes();
    private final List<Tally> files;
    private final Schema schema;
    private final List<CsvPiece> pieces = new ArrayList<>();
    private long rows;
    private long badRows;

    public CsvSurvey(List<InputFile> inputs, CsvOptions options, Surveyor surveyor) {
        this.options = options;
        files = survey(inputs, surveyor);
        List<List<Integer>> places = ColumnNames.match(files, notes);
        schema = schema(places);
        for (int i = 0; i < files.size(); i++) addPieces(files.get(i), places.get(i));
        if (options.skipBadRows()) countBadRows(surveyor);
    }

    public Schema schema() {
        return schema;
    }

    public long rows() {
        return rows;
    }

    public long badRows() {
        return badRows;
    }

    public Notes notes() {
        return notes;
    }

    List<CsvPiece> pieces() {
        return pieces;
    }

    /** The findings on which all files agree, as options. Footers are left out: the next file may have none. */
    public Map<String, Object> findings() {
        var found = new LinkedHashMap<String, Object>();
        agreed(
                found,
                "delimiter",
                files.stream().map(file -> String.valueOf(file.layout.dialect().delimiter())),
                "");
        agreed(found, "encoding", files.stream().map(CsvSurvey::encoding), "UTF-8");
        agreed(found, "titleRows", files.stream().map(file -> file.layout.titleRows()), 0);
        List<Field> fields =
                pieces.stream().flatMap(piece -> piece.fields().stream()).toList();
        agreed(
                found,
                "decimal",
                fields.stream().map(Field::decimal).filter(Objects::nonNull).map(String::valueOf),
                "");
        agreed(found, "dates", fields.stream().map(Field::dates).filter(Objects::nonNull), "");
        var types = new LinkedHashMap<String, String>();
        schema.columns().forEach(column -> types.put(column.name(), column.type()));
        found.put("types", types);
        return found;
    }

    private static String encoding(Tally file) {
        String fallback = file.otherEncoding.rows > 0 ? CellDecoder.WESTERN.name() : "UTF-8";
        return Objects.requireNonNullElse(file.layout.file().encoding(), fallback);
    }

    private static void agreed(Map<String, Object> found, String key, Stream<?> values, Object usual) {
        List<?> distinct = values.distinct().limit(2).toList();
        if (distinct.size() == 1 && !usual.equals(distinct.getFirst())) found.put(key, distinct.getFirst());
    }

    private List<Tally> survey(List<InputFile> inputs, Surveyor surveyor) {
        long bytes = surveyor.shardBytes();
        List<List<RangeSurvey>> work = inputs.stream()
                .map(input -> TextFiles.ranges(input, bytes).stream()
                        .map(range -> new RangeSurvey(range, options, bytes, null))
                        .toList())
                .toList();
        List<RangeSurvey.Result> results =
                surveyor.run("survey CSV", work.stream().flatMap(List::stream).toList());
        var tallies = new ArrayList<Tally>();
        int next = 0;
        for (List<RangeSurvey> ranges : work) {
            Tally file = FileSurvey.join(ranges, results.subList(next, next + ranges.size()), surveyor, notes);
            if (!file.layout.names().isEmpty()) tallies.add(file);
            next += ranges.size();
        }
        if (!tallies.isEmpty()) return tallies;
        throw new TableException(
                TableException.Code.TABLE_BAD_FILE,
                "Cannot read " + inputs.getFirst().name() + ": it is empty, so the table has no columns.");
    }

    private Schema schema(List<List<Integer>> places) {
        List<String> names = places.getFirst().stream()
                .map(index -> ColumnNames.of(files.getFirst().layout, index))
                .toList();
        var untyped = new Schema(
                names.stream().map(name -> new Column(name, CellConverter.TEXT)).toList());
        var declared = new HashMap<String, String>();
        options.types()
                .forEach((name, type) -> declared.put(untyped.column(name).name(), type));
        var columns = new ArrayList<Column>();
        for (String name : names) {
            int column = columns.size();
            var types = new ColumnTypes(
                    name,
                    IntStream.range(0, files.size())
                            .mapToObj(i -> new ColumnTypes.Part(
                                    files.get(i), places.get(i).get(column)))
                            .toList());
            String type = declared.containsKey(name) ? declared.get(name) : types.choose(options, notes);
            types.noteNullWord(type, notes);
            columns.add(new Column(name, type));
        }
        return new Schema(columns);
    }

    private void addPieces(Tally file, List<Integer> places) {
        var spellings = new Spellings(file, options);
        var fields = new ArrayList<Field>();
        for (Column column : schema.columns()) {
            int index = places.get(fields.size());
            boolean isDate = column.type().matches("DATE|TIMESTAMP.*");
            boolean isNumber = column.type().matches(".*INT(EGER)?|FLOAT|DOUBLE|DECIMAL.*");
            Character decimal = isNumber ? spellings.decimal(index).orElse(null) : null;
            boolean isPlain = column.type().equals(CellConverter.TEXT)
                    ? options.nulls() == null
                    : file.columns.get(index).isPlain(column.type(), decimal);
            fields.add(new Field(
                    column, index, decimal, isDate ? spellings.dates(index).orElse(null) : null, isPlain));
        }
        file.spans.of(file.layout.file()).forEach(span -> pieces.add(new CsvPiece(file.layout, span, fields, options)));
        rows += file.spans.rows();
    }

    /** Bad values show only when the spellings are known, so they need a pass of their own. */
    private void countBadRows(Surveyor surveyor) {
        List<Tally.Count> counts = options.types().isEmpty() ? List.of() : surveyor.run("check CSV", pieces);
        int next = 0;
        for (Tally file : files) {
            var values = new Tally.Count();
            while (next < counts.size() && pieces.get(next).layout().equals(file.layout))
                values.addAll(counts.get(next++), 0);
            rows -= values.rows;
            for (Tally.Count bad : List.of(file.misfits, values)) {
                badRows += bad.rows;
                if (bad.rows > 0)
                    notes.add(
                            file.layout.file().place(bad.firstLine),
                            bad.firstProblem + "; skipped " + FileSurvey.rows(bad.rows)
                                    + " like this (option skipBadRows)");
            }
        }
    }
}
