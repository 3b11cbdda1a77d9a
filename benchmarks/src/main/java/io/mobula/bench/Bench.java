package io.mobula.bench;

import io.mobula.cli.text.Console;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The command {@code mobula bench}: measures Mobula, optionally also peers, and prints the results side by side. It starts and ends all processes that it needs. */
public final class Bench {
    private static final int FAILED = 1;
    private static final int USAGE_ERROR = 2;

    private static final int PUT_BYTES = 100_000_000;
    private static final int PUTS = 10;
    private static final int TRIALS = 100;
    private static final int REPORTS = 10;

    private final Options options;
    private final ShutdownGuard guard;

    /**
     * Options of the command line.
     *
     * @param peers Ray alone, or any of the others, which share one table
     * @param cache the folder into which peers are installed
     */
    record Options(
            Selection selection,
            List<Benchmark> benchmarks,
            Timing timing,
            List<Peer> peers,
            Optional<Path> json,
            Optional<Path> markdown,
            Path programs,
            Path cache) {
        static Options parse(String[] arguments) {
            var given = new Arguments();
            new CommandLine(given).setOverwrittenOptionsAllowed(true).parseArgs(arguments);
            List<String> patterns = given.patterns;
            var peers = new LinkedHashSet<Peer>();
            for (String names : given.peers)
                for (String name : names.split(",", -1)) peers.add(Peer.parse(name.strip()));
            if (peers.contains(Peer.RAY) && peers.size() > 1)
                throw new IllegalArgumentException(
                        "ray shares no benchmark with the other peers. Measure it in a run of its own");
            List<Benchmark> offered = new ArrayList<>(
                    peers.isEmpty() ? Benchmark.ALL : peers.getFirst().benchmarks());
            if (patterns.stream().anyMatch(pattern -> pattern.startsWith(EmbeddingService.PREFIX))
                    && (peers.isEmpty() || peers.contains(Peer.RAY))) offered.addAll(EmbeddingService.ALL);
            List<Benchmark> selected = new Selection(patterns).of(offered);
            if (selected.isEmpty())
                throw new IllegalArgumentException("no benchmark's name has " + String.join(" or ", patterns)
                        + " in it. There are: "
                        + String.join(
                                ", ", offered.stream().map(Benchmark::name).toList()));
            return new Options(
                    new Selection(patterns),
                    selected,
                    given.quick ? Timing.QUICK : Timing.FULL,
                    List.copyOf(peers),
                    given.json,
                    given.markdown,
                    Path.of(System.getProperty("mobula.bench.programs", "benchmarks/programs")),
                    Path.of(System.getProperty("mobula.bench.cache", "benchmarks/target")));
        }

        /** The line of the Markdown page after which the table stands. */
        String marker() {
            return peers.isEmpty() ? Report.BEGIN : peers.getFirst().marker();
        }
    }

    /** The script {@code bin/bench} has the help for these options. */
    private static final class Arguments {
        @Option(names = "--only", paramLabel = "PATTERN")
        private List<String> patterns = new ArrayList<>();

        @Option(names = "--peer", paramLabel = "NAME,...")
        private List<String> peers = new ArrayList<>();

        @Option(names = "--quick")
        private boolean quick;

        @Option(names = "--json", paramLabel = "FILE")
        private Optional<Path> json = Optional.empty();

        @Option(names = "--markdown", paramLabel = "FILE")
        private Optional<Path> markdown = Optional.empty();
    }

    private Bench(Options options, ShutdownGuard guard) {
        this.options = options;
        this.guard = guard;
    }

    public static void main(String[] arguments) {
        Console console = Console.system(System.getenv());
        Options options;
        try {
            options = Options.parse(arguments);
        } catch (ParameterException | IllegalArgumentException e) {
            console.failure(e.getMessage() + "\nTry 'mobula bench --help'.");
            System.exit(USAGE_ERROR);
            return;
        }
        boolean succeeded = false;
        try (ShutdownGuard guard = ShutdownGuard.install()) {
            succeeded = new Bench(options, guard).run(console);
        } catch (IOException e) {
            console.failure(e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()));
        } catch (InterruptedException stopped) {
            return; // the JVM is already exiting, with the code of the signal
        }
        if (!succeeded) System.exit(FAILED);
    }

    /** Measures and reports. Returns whether every part succeeded. */
    private boolean run(Console console) throws IOException, InterruptedException {
        // Installs first, so that a missing program is reported before minutes of measuring.
        List<Measurement> measurements = new ArrayList<>(List.of(this::measureMobula));
        for (Peer peer : options.peers()) measurements.add(install(peer));
        List<Results> all = new ArrayList<>();
        for (Measurement measurement : measurements) all.add(measurement.run());

        Report report = new Report(Machine.here(), options.benchmarks(), all);
        report.print(console);
        if (options.json().isPresent()) report.writeJson(options.json().get());
        if (options.markdown().isPresent())
            report.writeMarkdown(options.markdown().get(), options.marker());
        return all.stream().allMatch(results -> results.failures().isEmpty());
    }

    /** The measurement of one system. */
    @FunctionalInterface
    private interface Measurement {
        Results run() throws InterruptedException;
    }

    private Measurement install(Peer peer) throws IOException, InterruptedException {
        PythonPeer python = PythonPeer.install(peer, options.cache(), options.programs(), System.err::println);
        return switch (peer) {
            case RAY -> () -> measureRay(python);
            case DBOS -> durable(DurablePeer.of(python, 200, 1_000));
            case TEMPORAL -> {
                String searchPath = System.getenv().getOrDefault("PATH", "");
                var server = TemporalServer.find(searchPath, options.cache(), System.err::println);
                yield durable(DurablePeer.of(python, 100, 300).with(server));
            }
            case PREFECT -> durable(DurablePeer.of(python, 100, 100));
            case LUIGI -> durable(DurablePeer.of(python, 200, 500));
        };
    }

    private Measurement durable(DurablePeer peer) {
        return () -> {
            var results = new Results(peer.name(), System.err);
            if (hasAny(Benchmark.durable(Benchmark.EMBEDDED)))
                attempt("workflows", results, () -> peer.measure(options.selection(), options.timing(), results));
            results.endLine();
            return results;
        };
    }

    private Results measureRay(PythonPeer ray) throws InterruptedException {
        Results theirs = measure(new RaySystem(ray));
        if (hasAny(EmbeddingService.ALL))
            attempt(EmbeddingService.PREFIX, theirs, () -> embeddings(theirs).measureRay(ray, options.cache()));
        theirs.endLine();
        return theirs;
    }

    private EmbeddingService embeddings(Results results) throws IOException {
        return new EmbeddingService(options.timing(), this::has, results);
    }

    private Results measureMobula() throws InterruptedException {
        var mobula = new MobulaSystem("Mobula", options.programs());
        Results ours = measure(mobula);
        part(Benchmark.EMBEDDED_START, ours, () -> {
            for (int i = 0; i < options.timing().starts(); i++) mobula.startEmbedded(ours);
        });
        if (hasAny(EmbeddingService.ALL))
            attempt(EmbeddingService.PREFIX, ours, () -> embeddings(ours).measureMobula(options.programs()));
        if (hasAny(BatchedRequests.ALL))
            attempt("batching", ours, () -> mobula.batching(options.benchmarks(), options.timing(), ours));
        if (hasAny(TrainingRuns.ALL))
            attempt("training", ours, () -> TrainingRuns.measure(options.benchmarks(), options.timing(), ours));
        if (hasAny(TriggerCosts.ALL)) attempt("triggers", ours, () -> TriggerCosts.measure(options.benchmarks(), ours));
        if (hasAny(Benchmark.durable(Benchmark.EMBEDDED)))
            attempt(
                    "embedded workflows",
                    ours,
                    () -> mobula.durableEmbedded(options.selection(), options.timing(), ours));
        if (hasAny(Benchmark.durable(Benchmark.REPLICATED)))
            attempt(
                    "workflows on a cluster",
                    ours,
                    () -> mobula.durableReplicated(options.selection(), options.timing(), ours));
        ours.endLine();
        return ours;
    }

    private Results measure(MeasuredSystem system) throws InterruptedException {
        Timing timing = options.timing();
        var results = new Results(system.name(), System.err);
        if (hasAny(Benchmark.MICRO))
            attempt("microbenchmarks", results, () -> system.micro(options.selection(), timing, results));
        if (has(Benchmark.FRESH) || has(Benchmark.USED))
            attempt("large puts", results, () -> {
                for (int i = 0; i < timing.starts(); i++) system.puts(PUT_BYTES, PUTS, results);
            });
        part(Benchmark.REQUESTS, results, () -> system.serving(timing, results));
        part(Benchmark.SWEEP, results, () -> system.sweeps(TRIALS, REPORTS, timing.starts(), results));
        if (has(Benchmark.START) || has(Benchmark.MEMORY))
            attempt(Benchmark.START, results, () -> {
                for (int i = 0; i < timing.starts(); i++) system.start(results);
            });
        results.endLine();
        return results;
    }

    private boolean has(String name) {
        return options.benchmarks().stream()
                .anyMatch(benchmark -> benchmark.name().equals(name));
    }

    private boolean hasAny(List<Benchmark> benchmarks) {
        return benchmarks.stream().anyMatch(options.benchmarks()::contains);
    }

    @FunctionalInterface
    private interface Part {
        void run() throws IOException, InterruptedException;
    }

    private void part(String name, Results results, Part part) throws InterruptedException {
        if (has(name)) attempt(name, results, part);
    }

    /** Runs one part. Records a failure instead of throwing it, so that the other parts still run. */
    private void attempt(String name, Results results, Part part) throws InterruptedException {
        guard.check();
        try {
            part.run();
        } catch (IOException e) {
            guard.check();
            results.failed(name, e);
        }
    }
}
