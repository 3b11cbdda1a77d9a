package io.mobula.session.statics;

import java.util.Objects;

/**
 * One version of the value in a {@link Place}.
 *
 * @param path the {@link Place#path}
 * @param version 0 for the value that the initialiser gives in each process
 * @param checksum of the encoded value
 * @param value its bytes, the ref of a large one, or {@link #BLANK}
 * @param round grows whenever the program may have reset the place to this value; 0 if it has no code for that
 * @param isConstant whether it is a {@link ConstantValues constant}
 */
record StaticValue(String path, long version, long checksum, Object value, long round, boolean isConstant) {
    /** Stands for an array of zeros and nulls, which may be large. */
    static final String BLANK = "blank";

    /** The form that travels, because a job's class loader does not see this class. */
    Object[] toParts() {
        return new Object[] {path, version, checksum, value, round, isConstant};
    }

    static StaticValue of(Object[] parts) {
        return new StaticValue(
                (String) Objects.requireNonNull(parts[0]),
                (Long) parts[1],
                (Long) parts[2],
                parts[3],
                (Long) parts[4],
                (Boolean) parts[5]);
    }

    StaticValue withValue(Object other) {
        return new StaticValue(path, version, checksum, other, round, isConstant);
    }

    StaticValue inRound(long other) {
        return new StaticValue(path, version, checksum, value, other, isConstant);
    }

    int sortedSize() {
        return value instanceof byte[] bytes ? bytes.length : Integer.MAX_VALUE;
    }
}
