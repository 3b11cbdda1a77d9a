package io.mobula.data.batch;

import io.mobula.data.Row;
import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.arrow.ArrowArray;
import io.mobula.data.arrow.ArrowType;
import io.mobula.data.arrow.Buffers;
import io.mobula.data.value.ColumnWriter;
import io.mobula.data.value.Mismatch;
import io.mobula.data.value.RecordMap;
import io.mobula.data.value.RecordShape;
import io.mobula.data.value.Sizes;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Turns the objects that Java code returns into columns.
 *
 * @param declared the columns, with their types as the user or {@link SqlTypes} has spelled them
 */
public record RowWriter(Kind kind, Class<?> type, Schema declared) implements Serializable {
    /** The meaning of one object. */
    public enum Kind {
        RECORD,
        MAP,
        VALUE
    }

    public static RowWriter records(Class<?> type) {
        return new RowWriter(Kind.RECORD, type, new Schema(SqlTypes.columnsOf(type)));
    }

    public static RowWriter maps(Schema schema) {
        if (schema.columns().isEmpty()) throw new IllegalArgumentException("A table needs at least one column");
        return new RowWriter(Kind.MAP, Map.class, schema);
    }

    public static RowWriter values(String column, Class<?> type) {
        return new RowWriter(Kind.VALUE, type, new Schema(List.of(SqlTypes.column(column, type))));
    }

    /** Takes the rows of one batch: fewer if they are large, and none at the end. */
    @Nullable
    Object[] take(Iterator<? extends @Nullable Object> rows) {
        @Nullable Object[] batch = new Object[Slices.BATCH_ROWS];
        RecordShape shape = kind == Kind.RECORD ? RecordShape.of(type) : null;
        int count = 0;
        long bytes = 0;
        while (count < batch.length && bytes < Slices.BATCH_BYTES && rows.hasNext()) {
            Object row = rows.next();
            if (kind == Kind.MAP && row instanceof Row dynamic) row = dynamic.asMap();
            if (kind != Kind.VALUE) row = RecordMap.checked(type, row);
            bytes += shape == null ? Sizes.of(row) : shape.bytes(Objects.requireNonNull(row));
            batch[count++] = row;
        }
        return count == batch.length ? batch : Arrays.copyOf(batch, count);
    }

    List<ArrowArray> write(List<ArrowType> types, @Nullable Object[] rows, Buffers buffers) {
        return writeColumns(types, columns(rows), buffers);
    }

    List<ArrowArray> writeColumns(List<ArrowType> types, Object[] columns, Buffers buffers) {
        List<ArrowArray> arrays = new ArrayList<>();
        for (int i = 0; i < columns.length; i++) {
            try {
                arrays.add(ColumnWriter.write(types.get(i), columns[i], buffers));
            } catch (Mismatch e) {
                throw e.writing(
                        kind == Kind.RECORD ? SqlTypes.describe(type, i) : "a value",
                        declared.names().get(i));
            }
        }
        return arrays;
    }

    private Object[] columns(@Nullable Object[] rows) {
        try {
            return switch (kind) {
                case RECORD -> RecordShape.of(type).columns(rows);
                case MAP -> ColumnWriter.columnsOf(declared.names(), rows);
                case VALUE -> new Object[] {rows};
            };
        } catch (Mismatch e) {
            throw new TableException(
                    TableException.Code.TABLE_BAD_VALUE, "Cannot write a row: " + e.getMessage() + ".");
        }
    }
}
