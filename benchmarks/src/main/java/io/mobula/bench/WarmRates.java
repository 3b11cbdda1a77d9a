package io.mobula.bench;

import static io.mobula.bench.Benchmark.gigabytes;
import static io.mobula.bench.Benchmark.rate;

import io.mobula.bench.Harness.Measurement;
import io.mobula.bench.Results.Role;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The table of all rows that have no table of their own. Most are rates after a warm-up. */
final class WarmRates {
    /** Ray's microbenchmarks, under the names and with the units of its {@code ray_perf.py}. */
    private static final List<Benchmark> MICRO = List.of(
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

    private static final List<Benchmark> SWEEP =
            List.of(Benchmark.seconds("sweep of 100 trials", "trials that only report, 10 times each"));
    static final Benchmark START =
            Benchmark.seconds("start to first result", "one node and a program, started from nothing");
    private static final Benchmark EMBEDDED_START =
            Benchmark.seconds("start to first result, embedded", "a program without a cluster");
    private static final Benchmark MEMORY = Benchmark.mebibytes(
            "memory after first result", "all processes of one node and its program, shared pages counted once");

    private static final String PUT_BYTES = "100000000";
    private static final String PUTS = "10";
    private static final String TRIALS = "100";
    private static final String REPORTS = "10";

    /** Mobula's side of the table beside Ray. */
    static final List<Part> BESIDE_RAY = List.of(
            new Part(MICRO, (bench, results) -> Harness.onNode(MicroBenchmarks.class, results, bench.arguments())),
            new Part(ActorStarts.ROWS, (_, results) -> Harness.onNode(ActorStarts.class, results)).repeated(),
            new Part(LargePuts.ROWS, (_, results) -> Harness.onNode(LargePuts.class, results, PUT_BYTES, PUTS))
                    .repeated(),
            HttpRuns.REQUESTS,
            new Part(SWEEP, WarmRates::sweeps),
            new Part(List.of(START, MEMORY), (_, results) -> start(results)).repeated(),
            new Part(List.of(EMBEDDED_START), (_, results) -> startEmbedded(results)).repeated());

    /** The parts that run without {@code --only}. */
    static final List<Part> USUAL = Stream.of(
                    BESIDE_RAY,
                    List.of(HttpRuns.BATCHES, HttpRuns.KEYS),
                    TrainingRuns.PARTS,
                    TriggerCosts.PARTS,
                    List.of(ApplyTimes.PART, RefreshTimes.PART, NewFiles.PART, IdleCluster.PART),
                    JournalWrites.PARTS,
                    List.of(ContinuedRuns.PART),
                    DurableRuns.PARTS)
            .flatMap(List::stream)
            .toList();

    /** The parts beside Ray that download something. A pattern must begin with the first word of their rows. */
    static final List<Part> WITH_DOWNLOADS = Stream.concat(
                    EmbeddingService.PARTS.stream(), Stream.of(ServerReplicas.PART))
            .toList();

    /** Those, and the parts that take long, which are selected in the same way. */
    static final List<Part> ON_REQUEST = Stream.of(
                    WITH_DOWNLOADS,
                    List.of(
                            large(StoreRates.class, StoreRates.ROWS),
                            new Part(
                                    RefCosts.ROWS,
                                    (bench, results) -> Harness.onNode(RefCosts.class, results, bench.arguments())),
                            large(RunSizes.class, RunSizes.ROWS),
                            RunRestarts.PART,
                            large(PoolSizes.class, PoolSizes.ROWS),
                            large(LargeSweep.class, LargeSweep.ROWS),
                            ApiTimes.PART,
                            IdleDrivers.PART,
                            ControlFailovers.PART),
                    NodeDeaths.PARTS)
            .flatMap(List::stream)
            .toList();

    static final List<Part> ALL =
            Stream.concat(USUAL.stream(), ON_REQUEST.stream()).toList();

    private WarmRates() {}

    static Measurement install(Harness bench) throws IOException, InterruptedException {
        var columns = new ArrayList<>(List.of(new Harness.Column("Mobula", Role.MOBULA, ALL)));
        if (!bench.section().peers().isEmpty()) columns.add(ray(bench.python(Peer.RAY)));
        return bench.columns(columns);
    }

    private static Harness.Column ray(PythonPeer ray) {
        List<Part> parts = List.of(
                new Part(
                        MICRO,
                        (bench, results) -> ray.start(bench.arguments("micro")).measureInto(results)),
                new Part(ActorStarts.ROWS, (_, results) -> ray.start("actors").measureInto(results)).repeated(),
                new Part(
                                LargePuts.ROWS,
                                (_, results) ->
                                        ray.start("puts", PUT_BYTES, PUTS).measureInto(results))
                        .repeated(),
                HttpRuns.requestsOn(ray),
                new Part(
                        SWEEP,
                        (bench, results) -> ray.start("sweep", TRIALS, REPORTS, rounds(bench))
                                .measureInto(results)),
                new Part(List.of(START, MEMORY), (_, results) -> start(ray, results)).repeated(),
                EmbeddingService.ON_RAY,
                ServerReplicas.on(ray));
        return new Harness.Column(ray.name(), Role.PEER, parts);
    }

    /** Runs a class without a cluster and without flags for its heap. Its Mobula folder is new, and on a disk. */
    private static Part large(Class<?> main, List<Benchmark> rows) {
        return new Part(rows, (bench, results) -> {
            try (DiskFolder folder = DiskFolder.create()) {
                ChildProcess.plain(main.getName(), folder.asMobulaFolder(), bench.arguments())
                        .measureInto(results);
            }
        });
    }

    private static String rounds(Harness bench) {
        return Integer.toString(bench.timing().starts());
    }

    private static void sweeps(Harness bench, Results results) throws IOException, InterruptedException {
        String source = bench.folders().programs().resolve("Sweep.java").toString();
        try (LocalCluster cluster = LocalCluster.oneNode()) {
            ChildProcess.plain(source, cluster.environment(), TRIALS, REPORTS, rounds(bench))
                    .measureInto(results);
        }
    }

    private static void start(Results results) throws IOException, InterruptedException {
        long start = System.nanoTime();
        try (LocalCluster cluster = LocalCluster.oneNode();
                ChildProcess driver = ChildProcess.plain(FirstResult.class.getName(), cluster.environment())) {
            driver.lineWith(FirstResult.DONE_LINE);
            results.add(START, Timing.secondsSince(start));
            results.add(MEMORY, ProcessMemory.idle(List.of(cluster.process(), driver.process())));
        }
    }

    private static void start(PythonPeer ray, Results results) throws IOException, InterruptedException {
        long start = System.nanoTime();
        try (ChildProcess program = ray.start("first")) {
            program.lineWith(FirstResult.DONE_LINE);
            results.add(START, Timing.secondsSince(start));
            results.add(MEMORY, ProcessMemory.idle(List.of(program.process())));
        }
    }

    private static void startEmbedded(Results results) throws IOException {
        long start = System.nanoTime();
        try (ChildProcess driver = ChildProcess.plain(FirstResult.class.getName(), Map.of())) {
            driver.lineWith(FirstResult.DONE_LINE);
            results.add(EMBEDDED_START, Timing.secondsSince(start));
        }
    }
}
