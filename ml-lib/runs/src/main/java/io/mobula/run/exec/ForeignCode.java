package io.mobula.run.exec;

/**
 * A value of a body that stands for code in another language. The check of a replay treats a change of its version like
 * a change of the body's code, and does not compare the rest of it. The key of a cached step covers all of it.
 */
public interface ForeignCode {
    String version();

    /** False for a version that begins with {@code ?}: release 0.5.0 may have recorded another one for the same code. */
    default boolean isComparable() {
        return !version().startsWith("?");
    }
}
