package io.mobula.session.statics;

import java.util.Objects;

/**
 * One version of the value in a {@link Place}.
 *
 * @param path the {@link Place#path}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record StaticValue(String path, long version, byte[] bytes) {
    /** The form that travels, because a job's class loader does not see this class. */
    Object[] toParts() {
        return new Object[] {path, version, bytes};
    }

    static StaticValue of(Object[] parts) {
        return new StaticValue((String) Objects.requireNonNull(parts[0]), (Long) parts[1], (byte[]) parts[2]);
    }
}
