package io.mobula.bench;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Name and unit of one benchmark. All systems report it under this name.
 *
 * @param description the work that counts as one unit; empty if the name says all
 */
record Benchmark(String name, Unit unit, String description) {
    static final String FRESH = "put gigabytes, fresh memory";
    static final String USED = "put gigabytes, used memory";
    static final String REQUESTS = "HTTP requests";
    static final String SWEEP = "sweep of 100 trials";
    static final String START = "start to first result";
    static final String EMBEDDED_START = "start to first result, embedded";
    static final String MEMORY = "memory after first result";

    // The name of a durable benchmark is one of these, followed by EMBEDDED or REPLICATED.
    static final String STEP = "durable step";
    static final String FAN_OUT = "durable fan-out";
    static final String FIRST_STEP = "durable first step";
    static final String CACHED_STEPS = "durable cached steps";
    static final String UNSAVED_SWEEP = "durable sweep without resume";
    static final String SAVED_SWEEP = "durable sweep with resume";
    static final String SWEEP_COST = "durable sweep cost";

    static final String EMBEDDED = ", embedded";
    static final String REPLICATED = ", 3 control nodes";

    /** Ray's microbenchmarks, under the names and with the units of its {@code ray_perf.py}. */
    static final List<Benchmark> MICRO = List.of(
            rate("single client get calls (Plasma Store)", "get of one stored number"),
            rate("single client put calls (Plasma Store)", "put of a number"),
            rate("multi client put calls (Plasma Store)", "put of a number, by 10 tasks"),
            gigabytes("single client put gigabytes", "puts of 839 MB, counted as 0.8 GB; each is dropped at once"),
            rate("single client tasks and get batch", "1,000 tasks and their results"),
            gigabytes("multi client put gigabytes", "10 tasks that make and put 10 arrays of 84 MB each"),
            rate("single client get object containing 10k refs", "get of a list of 10,000 refs"),
            rate("single client wait 1k refs", "1,000 tasks, waited for one by one"),
            rate("single client tasks sync", "task and its result, one at a time"),
            rate("single client tasks async", "task, 1,000 at once"),
            rate("multi client tasks async", "task, 10,000 at once by each of 4 actors"),
            rate("1:1 actor calls sync", "call and its result, one at a time"),
            rate("1:1 actor calls async", "call, 1,000 at once"),
            rate("1:1 actor calls concurrent", "call, 1,000 at once to an actor with 16 threads"),
            rate("1:n actor calls async", "call, 5,000 at once by an actor to each of n"),
            rate("n:n actor calls async", "call, 5,000 at once by each of 4 tasks to n actors"),
            rate("n:n actor calls with arg async", "call with a ref, 1,000 at once by n actors to one each"),
            rate("1:1 async-actor calls sync", "call that answers later, one at a time"),
            rate("1:1 async-actor calls async", "call that answers later, 1,000 at once"),
            rate("1:1 async-actor calls with args async", "the same with a number"),
            rate("1:n async-actor calls async", "call that answers later, 5,000 at once to each of n"),
            rate("n:n async-actor calls async", "the same by each of 4 tasks to n actors"),
            rate("placement group create/removal", "group of one bundle, 100 at once"));

    static final List<Benchmark> ACTOR_STARTS = List.of(
            rate(ActorStarts.FIRST, "actor started and called, 10,000 at once in a new program (Ray: 20)"),
            rate(ActorStarts.WARM, "the same in the program's fourth round"),
            new Benchmark(
                    ActorStarts.NAMED, Unit.MILLISECONDS, "`getOrStart` of a new name and a call, one at a time"));

    static final List<Benchmark> BESIDE_RAY = Stream.concat(
                    Stream.concat(MICRO.stream(), ACTOR_STARTS.stream()),
                    Stream.of(
                            gigabytes(
                                    FRESH, "10 arrays of 100 MB, all kept, into memory that the store has never used"),
                            gigabytes(USED, "the same once more, after the first were dropped"),
                            rate(REQUESTS, "POST of a small JSON document, over 32 connections"),
                            new Benchmark(SWEEP, Unit.SECONDS, "trials that only report, 10 times each"),
                            new Benchmark(START, Unit.SECONDS, "one node and a program, started from nothing"),
                            new Benchmark(EMBEDDED_START, Unit.SECONDS, "a program without a cluster"),
                            new Benchmark(
                                    MEMORY,
                                    Unit.MEBIBYTES,
                                    "all processes of one node and its program, shared pages counted once")))
            .toList();

    static final List<Benchmark> DURABLE = Stream.concat(durable(EMBEDDED).stream(), durable(REPLICATED).stream())
            .toList();

    /** All benchmarks that run by default, except for the whole programs. */
    static final List<Benchmark> ALL = Stream.of(
                    BESIDE_RAY,
                    BatchedRequests.ALL,
                    KeyedRequests.ALL,
                    TrainingRuns.ALL,
                    TriggerCosts.ALL,
                    ShortCommands.ALL,
                    ApplyTimes.ALL,
                    RefreshTimes.ALL,
                    NewFiles.ALL,
                    PageTimes.ALL,
                    IdleCluster.ALL,
                    JournalWrites.ALL,
                    ContinuedRuns.ALL,
                    DURABLE)
            .flatMap(List::stream)
            .toList();

    /** The benchmarks of workflows and saved sweeps in one place: {@link #EMBEDDED} or {@link #REPLICATED}. */
    static List<Benchmark> durable(String place) {
        return List.of(
                new Benchmark(STEP + place, Unit.MILLISECONDS, "empty step, one after the other"),
                rate(FAN_OUT + place, "step in a map over 10,000 items (peers: fewer)"),
                new Benchmark(
                        FIRST_STEP + place, Unit.MILLISECONDS, "from the start of a run until its first step runs"),
                new Benchmark(CACHED_STEPS + place, Unit.MILLISECONDS, "run of 2,000 steps, all found in the cache"),
                new Benchmark(UNSAVED_SWEEP + place, Unit.SECONDS, "100 trials that only report, 10 times each"),
                new Benchmark(SAVED_SWEEP + place, Unit.SECONDS, "the same with `resume()`"),
                new Benchmark(SWEEP_COST + place, Unit.SECONDS, "the time that `resume()` adds"));
    }

    private static Benchmark rate(String name, String description) {
        return new Benchmark(name, Unit.PER_SECOND, description);
    }

    private static Benchmark gigabytes(String name, String description) {
        return new Benchmark(name, Unit.GIGABYTES_PER_SECOND, description);
    }

    static Optional<Benchmark> named(String name) {
        return Stream.of(
                        WholeProgram.BENCHMARKS,
                        RealPrograms.ALL,
                        GrowthRuns.ALL,
                        TableCase.BENCHMARKS,
                        PythonRuns.ALL,
                        RemoteRuns.ALL,
                        KeyRuns.ALL,
                        HostRuns.ALL,
                        ALL,
                        EmbeddingService.ALL,
                        ServerReplicas.ALL)
                .flatMap(List::stream)
                .filter(each -> each.name.equals(name))
                .findFirst();
    }
}
