package io.mobula.run.series;

/** Decides what a series does next. Pure. */
public final class SeriesRules {
    /** Keeps the transaction of a turn small, and lets the progress show while many items need no run. */
    static final int MAX_SKIPS_PER_TURN = 200;

    /** The items that a series has not taken yet. */
    public enum Supply {
        /** The next one can be taken. */
        READY,
        /** All wait for others, such as those that make their inputs. */
        BLOCKED,
        /** None is left, or the series has given up the rest. */
        EXHAUSTED
    }

    /**
     * @param running the number of runs under way
     * @param concurrency the limit of that number
     */
    public record Load(Supply supply, int running, int concurrency) {}

    enum Decision {
        TAKE_ITEM,
        /** Store the progress, or wait if it is unchanged. */
        END_TURN,
        END_SERIES
    }

    private SeriesRules() {}

    /** @param skipped the number of items in this turn that have needed no run */
    static Decision next(Load load, int skipped) {
        return switch (load.supply) {
            case READY ->
                load.running < load.concurrency && skipped < MAX_SKIPS_PER_TURN
                        ? Decision.TAKE_ITEM
                        : Decision.END_TURN;
            case BLOCKED -> Decision.END_TURN;
            case EXHAUSTED -> load.running == 0 ? Decision.END_SERIES : Decision.END_TURN;
        };
    }
}
