package io.mobula.data.batch;

import io.mobula.data.Row;
import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.arrow.ArrowArray;
import io.mobula.data.arrow.ArrowType;
import io.mobula.data.arrow.QueryStream;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import io.mobula.data.value.ColumnReader;
import io.mobula.data.value.Conversion;
import io.mobula.data.value.Fields;
import io.mobula.data.value.Mismatch;
import io.mobula.data.value.RecordShape;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Reads rows as records, as {@link Row}s, or as the values of a table's only column. */
public final class RowReader<T> {
    private final Class<T> type;

    /** The names of the columns that the type needs, in its order. */
    private final List<String> names;

    /** One batch as a Java array for each column, before any conversion. In this form rows travel to the driver. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Columns(Object[] arrays, int rows) implements Serializable {}

    /** Failure: {@code TABLE_BAD_COLUMN} if the schema lacks a column that the type needs. */
    public RowReader(Class<T> type, Schema schema) {
        this.type = type;
        if (type.isRecord()) {
            names = RecordShape.of(type).names().stream()
                    .map(component -> column(schema, component))
                    .toList();
        } else if (type == Row.class || schema.columns().size() == 1) {
            names = schema.names();
        } else {
            throw new TableException(
                    TableException.Code.TABLE_BAD_COLUMN,
                    "Cannot read the columns " + schema.names() + " as " + type.getSimpleName()
                            + ". Use a record or Row, or select one column first.");
        }
    }

    private String column(Schema schema, String component) {
        try {
            return schema.column(component).name();
        } catch (TableException e) {
            throw new TableException(
                    e.code(),
                    "Cannot read " + type.getSimpleName() + "." + component + ". " + e.detail()
                            + " Rename the component or the column.");
        }
    }

    /** Runs the query, and hands its rows to the consumer in batches. */
    public static <T> void batches(Session session, Relation rows, Class<T> type, Consumer<List<T>> consumer) {
        var reader = new RowReader<>(type, rows.schema());
        Slices slices = reader.openNeeded(session, rows, Slices.BATCH_ROWS);
        while (slices.next()) consumer.accept(reader.rows(reader.copy(slices)));
    }

    /** Starts a query that returns only the columns that the type needs. */
    Slices openNeeded(Session session, Relation rows, int batchRows) {
        List<String> needed = names.stream().distinct().toList();
        String columns = needed.isEmpty() ? "1" : Sql.names(needed);
        return new Slices(session, "SELECT " + columns + rows.from(), batchRows, QueryStream.Types.LOSSLESS);
    }

    Columns copy(Slices slices) {
        return copy(slices, new Object[names.size()]);
    }

    /** Copies the slice, and overwrites an earlier copy where its arrays fit. That saves the garbage of each batch. */
    Columns copyOver(Columns earlier, Slices slices) {
        return copy(slices, earlier.arrays());
    }

    private Columns copy(Slices slices, Object[] arrays) {
        for (int i = 0; i < arrays.length; i++) {
            int index = slices.indexOf(names.get(i));
            ArrowType columnType = slices.type().children().get(index);
            ArrowArray column = slices.column(index);
            if (ColumnReader.tryToReadInto(arrays[i], columnType, column, slices.from(), slices.count())) continue;
            try {
                arrays[i] = ColumnReader.read(columnType, column, slices.from(), slices.count());
            } catch (Mismatch e) {
                throw explained(e, i);
            }
        }
        return new Columns(arrays, slices.count());
    }

    @SuppressWarnings("unchecked") // the conversions have checked the type
    List<T> rows(Columns columns) {
        Object[] arrays = columns.arrays();
        if (type == Row.class)
            return (List<T>) Arrays.asList(Arrays.stream(Fields.rows(names, arrays, columns.rows()))
                    .map(Row::of)
                    .toArray());
        Object[] converted = converted(columns);
        return (List<T>) Arrays.asList(
                type.isRecord() ? RecordShape.of(type).build(converted, columns.rows()) : (Object[]) converted[0]);
    }

    /** The columns as arrays of the types that the record's components have. */
    Object[] converted(Columns columns) {
        Object[] arrays = columns.arrays();
        Object[] converted = new Object[arrays.length];
        for (int i = 0; i < arrays.length; i++) {
            try {
                converted[i] = type.isRecord()
                        ? RecordShape.of(type).convert(i, arrays[i])
                        : Conversion.to(Object.class)
                                .applyToAll(Conversion.to(type).applyToAll(arrays[i]));
            } catch (Mismatch e) {
                throw explained(e, i);
            }
        }
        return converted;
    }

    private TableException explained(Mismatch mismatch, int index) {
        return mismatch.reading(names.get(index), SqlTypes.describe(type, index));
    }
}
