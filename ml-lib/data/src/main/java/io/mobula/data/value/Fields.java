package io.mobula.data.value;

import java.io.Serial;
import java.io.Serializable;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The values of a row or struct as a map that cannot be changed. All rows of a batch share the names. */
public final class Fields extends AbstractMap<String, @Nullable Object> implements Serializable {
    @Serial
    private static final long serialVersionUID = 1L;

    private final Map<String, Integer> positions;

    @SuppressWarnings("serial") // the values of columns
    private final @Nullable Object[] values;

    private Fields(Map<String, Integer> positions, @Nullable Object[] values) {
        this.positions = positions;
        this.values = values;
    }

    /** Turns columns into rows. */
    public static Fields[] rows(List<String> names, Object[] columns, int count) {
        var positions = new LinkedHashMap<String, Integer>();
        IntStream.range(0, names.size()).forEach(i -> positions.put(names.get(i), i));
        Fields[] rows = new Fields[count];
        for (int row = 0; row < count; row++) {
            @Nullable Object[] values = new Object[columns.length];
            for (int i = 0; i < columns.length; i++) values[i] = AnyArray.get(columns[i], row);
            rows[row] = new Fields(positions, values);
        }
        return rows;
    }

    @Override
    public @Nullable Object get(@Nullable Object name) {
        Integer position = positions.get(name);
        return position == null ? null : values[position];
    }

    @Override
    public boolean containsKey(@Nullable Object name) {
        return positions.containsKey(name);
    }

    @Override
    public int size() {
        return values.length;
    }

    @Override
    public Set<String> keySet() {
        return Collections.unmodifiableSet(positions.keySet());
    }

    @Override
    public Set<Entry<String, @Nullable Object>> entrySet() {
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        positions.forEach((name, position) -> all.put(name, values[position]));
        return Collections.<String, @Nullable Object>unmodifiableMap(all).entrySet();
    }
}
