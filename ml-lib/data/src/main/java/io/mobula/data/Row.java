package io.mobula.data;

import io.mobula.data.value.Conversion;
import io.mobula.data.value.Fields;
import io.mobula.data.value.Mismatch;
import java.io.Serializable;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One row of a table, for code that has no record for it. Pass {@code Row.class} in the place of a record's class.
 *
 * {@snippet :
 * flights.filter(Row.class, row -> row.getLong("delay") > 15 && row.getString("origin").equals("SFO"));
 * }
 *
 * <p>Failure: the getters throw {@link TableException} for a column that does not exist, and for a value that their
 * type cannot hold exactly. Only {@code get} may return null.
 *
 * <p>Cost: all columns are read and boxed. A record is several times faster.
 */
public final class Row implements Serializable {
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // the values of columns are serializable
    private final Map<String, @Nullable Object> values;

    private Row(Map<String, @Nullable Object> values) {
        this.values = values;
    }

    /** A row with these columns, in the map's order. */
    public static Row of(Map<String, ? extends @Nullable Object> values) {
        if (values instanceof Fields unchanging) return new Row(unchanging);
        return new Row(Collections.<String, @Nullable Object>unmodifiableMap(
                new LinkedHashMap<String, @Nullable Object>(values)));
    }

    /** The value in the Java type that stands for the column's SQL type. A struct is a {@code Map}. */
    public @Nullable Object get(String column) {
        Object value = values.get(column);
        if (value != null || values.containsKey(column)) return value;
        var schema = new Schema(
                values.keySet().stream().map(name -> new Column(name, "")).toList());
        return values.get(schema.column(column).name());
    }

    /** The value as any type that a component of a record may have, such as {@code float[].class}. */
    @SuppressWarnings("unchecked") // Class.cast refuses the boxes of primitive types
    public <T> @Nullable T get(String column, Class<T> type) {
        try {
            return (T) Conversion.to(type).apply(get(column));
        } catch (Mismatch e) {
            throw e.reading(column, type.getSimpleName());
        }
    }

    public boolean isNull(String column) {
        return get(column) == null;
    }

    public String getString(String column) {
        String text = get(column, String.class);
        if (text != null) return text;
        throw new Mismatch("a value is null. Ask isNull first, or use get").reading(column, "String");
    }

    public boolean getBoolean(String column) {
        return Objects.requireNonNull(get(column, boolean.class));
    }

    public int getInt(String column) {
        return Objects.requireNonNull(get(column, int.class));
    }

    public long getLong(String column) {
        return Objects.requireNonNull(get(column, long.class));
    }

    public double getDouble(String column) {
        return Objects.requireNonNull(get(column, double.class));
    }

    public List<String> names() {
        return List.copyOf(values.keySet());
    }

    /** The values by the names of their columns, in the table's order. The map cannot be changed. */
    public Map<String, @Nullable Object> asMap() {
        return values;
    }

    /** Rows are equal if they have the same names and values. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Row row
                && values.keySet().equals(row.values.keySet())
                && values.keySet().stream().allMatch(name -> Objects.deepEquals(get(name), row.get(name)));
    }

    @Override
    public int hashCode() {
        return values.keySet().stream()
                .mapToInt(name -> Arrays.deepHashCode(new Object[] {name, values.get(name)}))
                .sum();
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
