package io.mobula.session.map;

/**
 * Consecutive items of a map; at least one.
 *
 * @param first the index of the first of them in the whole input
 * @param bytes their estimated size
 */
public record Items(long first, PackedValues values, long bytes) {
    int count() {
        return values.size();
    }

    Items slice(int from, int to) {
        return new Items(first + from, values.slice(from, to), bytesOf(to - from));
    }

    long bytesOf(int some) {
        return bytes * some / count();
    }

    @Override
    public String toString() {
        return count() == 1 ? "item " + first : "items " + first + " to " + (first + count() - 1);
    }
}
