package io.mobula.session.statics;

import java.util.Objects;

/**
 * One version of the value in a {@link Place}.
 *
 * @param path the {@link Place#path}
 * @param checksum of the encoded value
 * @param value its bytes, or the ref of a large one
 */
record StaticValue(String path, long version, long checksum, Object value) {
    /** The form that travels, because a job's class loader does not see this class. */
    Object[] toParts() {
        return new Object[] {path, version, checksum, value};
    }

    static StaticValue of(Object[] parts) {
        return new StaticValue((String) Objects.requireNonNull(parts[0]), (Long) parts[1], (Long) parts[2], parts[3]);
    }

    int sortedSize() {
        return value instanceof byte[] bytes ? bytes.length : Integer.MAX_VALUE;
    }
}
