package io.mobula.core.keys;

/** The levels of nesting of the calls to a shard. Each has its own concurrency group (KEY-6). */
public final class Levels {
    /** For requests that wait for no key. */
    public static final int QUESTIONS = 0;

    public static final int PROGRAM = 1;
    public static final int TASK = 2;
    public static final int MAX = 9;

    private Levels() {}

    /** The level of the calls that a key makes while it runs a call of this level. */
    public static int below(int level) {
        return Math.clamp(level + 1L, TASK + 1, MAX);
    }
}
