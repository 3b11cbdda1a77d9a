package io.mobula.data;

/** Says what a write does if its output exists already. */
public enum IfExists {
    /** Fails with {@code TABLE_OUTPUT_EXISTS} before it computes anything. This is the default. */
    FAIL,
    /** Replaces the old output when the new one is complete. */
    REPLACE
}
