package io.mobula.cli;

import java.io.PrintWriter;
import java.util.Optional;

/** Runs the simulator. */
@FunctionalInterface
public interface SimRunner {
    /** Prints the results and returns the exit code: 0 if no seed broke an invariant. */
    int run(Request request, PrintWriter out);

    /**
     * The seeds to simulate.
     *
     * @param seeds number of seeds, counted up from {@code firstSeed}
     * @param size if present, one cluster of this size is measured instead, without faults
     */
    record Request(int seeds, long firstSeed, Optional<Size> size) {}

    record Size(int nodes, int drivers) {}
}
