package io.mobula.bench;

import java.io.IOException;

/** A system that runs the benchmarks: Mobula or Ray. Each measuring method adds its repeats to the results. */
interface MeasuredSystem {
    /** The system's name and version. */
    String name();

    /** Runs the selected ones of Ray's microbenchmarks. */
    void micro(Selection selection, Timing timing, Results results) throws IOException, InterruptedException;

    /** Measures {@link Benchmark#ACTOR_STARTS} once, on a new node. */
    void actorStarts(Results results) throws IOException, InterruptedException;

    /** Measures {@value Benchmark#FRESH} and {@value Benchmark#USED}. */
    void puts(int bytes, int count, Results results) throws IOException, InterruptedException;

    /** Measures {@value Benchmark#START} and {@value Benchmark#MEMORY}. */
    void start(Results results) throws IOException, InterruptedException;

    /** Measures {@value Benchmark#SWEEP}. */
    void sweeps(int trials, int reports, int rounds, Results results) throws IOException, InterruptedException;

    /** Measures {@value Benchmark#REQUESTS}. */
    void serving(Timing timing, Results results) throws IOException, InterruptedException;
}
