package io.mobula.core.keys;

/**
 * Decides which levels of calls a leaving shard still starts (KEY-4). Its running calls may wait for keys of shards that
 * are leaving too. So it starts calls that are at least as deep as those that it makes itself, and no others.
 *
 * <p>Not thread-safe.
 */
final class LevelGate {
    /** For each level: the open calls to other keys, and the running calls that may make such a call. */
    private final int[] uses = new int[Levels.MAX + 1];

    /** Never falls, so no call overtakes one of its level that was held back. */
    private int minLevel;

    private boolean closing;

    void use(int level) {
        uses[level]++;
    }

    void release(int level) {
        uses[level]--;
        if (closing) narrow();
    }

    void beginToClose() {
        closing = true;
        narrow();
    }

    private void narrow() {
        while (!isClosed() && uses[minLevel] == 0) minLevel++;
    }

    boolean admits(int level) {
        return level >= minLevel;
    }

    boolean isClosed() {
        return minLevel == uses.length;
    }
}
