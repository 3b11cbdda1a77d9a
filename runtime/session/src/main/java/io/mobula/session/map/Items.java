package io.mobula.session.map;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive items of a map; at least one.
 *
 * @param first the index of the first of them in the whole input
 * @param bytes their estimated size
 */
public record Items(long first, List<@Nullable Object> values, long bytes) {
    int count() {
        return values.size();
    }

    Items slice(int from, int to) {
        return new Items(first + from, values.subList(from, to), bytes * (to - from) / count());
    }

    @Override
    public String toString() {
        return count() == 1 ? "item " + first : "items " + first + " to " + (first + count() - 1);
    }
}
