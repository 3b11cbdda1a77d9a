package io.mobula.mixed;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/** One kind of work. It waits at its gates in each round, and checks its own results. */
interface Workload {
    /** The longest wait for anything. Only a failing test reaches it. */
    Duration LIMIT = Duration.ofMinutes(4);

    /** Enough retries for all kills, and for attempts on a node whose death is not yet known. */
    int RETRIES = 10;

    List<Gate> gates();

    /** Starts the work of a round, unless that work starts by itself. A killed node may still be starting. */
    default void begin(Round round) throws Exception {}

    /** Waits for results of the round, after the kill. The gates are open, and a killed node is still away. */
    void finish(Round round, Set<Long> killed) throws Exception;

    /** Checks the final results, after the last round. */
    void check() throws Exception;

    /** Throws if work in the background has failed, so that the test does not wait for it. */
    default void throwIfFailed() throws Exception {}
}
