package io.mobula.bench;

import io.mobula.bench.Bench.Measurement;
import io.mobula.bench.Results.Role;
import java.io.IOException;
import java.util.List;

/** Measures the rows of a table other than that of the whole programs. Most are rates after a warm-up. */
final class WarmRates {
    private static final int PUT_BYTES = 100_000_000;
    private static final int PUTS = 10;
    private static final int TRIALS = 100;
    private static final int REPORTS = 10;

    private final List<Benchmark> benchmarks;
    private final Bench.Options options;
    private final Folders folders;
    private final ShutdownGuard guard;

    WarmRates(List<Benchmark> benchmarks, Bench.Options options, Folders folders, ShutdownGuard guard) {
        this.benchmarks = benchmarks;
        this.options = options;
        this.folders = folders;
        this.guard = guard;
    }

    /** Installs a peer, and returns its measurement. */
    Measurement install(Peer peer) throws IOException, InterruptedException {
        return switch (peer) {
            case RAY -> {
                PythonPeer ray = python(peer);
                yield () -> measureRay(ray);
            }
            case DBOS -> durable(DurablePeer.of(python(peer), 200, 1_000));
            case TEMPORAL -> {
                String searchPath = System.getenv().getOrDefault("PATH", "");
                var server = TemporalServer.find(searchPath, folders.cache(), System.err::println);
                yield durable(DurablePeer.of(python(peer), 100, 300).with(server));
            }
            case PREFECT -> durable(DurablePeer.of(python(peer), 100, 100));
            case LUIGI -> durable(DurablePeer.of(python(peer), 200, 500));
            case TEMPORAL_JAVA, DBOS_JAVA -> {
                JavaPeer java = JavaPeer.install(peer, folders, System.err::println);
                yield durable(java.name(), java::measureSteps);
            }
            case HAZELCAST, IGNITE -> throw new IllegalArgumentException(peer.word() + " runs only whole programs");
            case DAFT, DUCKDB -> throw new IllegalArgumentException(peer.word() + " runs only jobs on tables");
            case PEKKO -> throw new IllegalArgumentException(peer.word() + " runs only actors by key");
        };
    }

    private PythonPeer python(Peer peer) throws IOException, InterruptedException {
        return PythonPeer.find(peer, options.python(), folders);
    }

    @FunctionalInterface
    private interface Steps {
        void measure(Selection selection, Timing timing, Results results) throws IOException, InterruptedException;
    }

    private Measurement durable(DurablePeer peer) {
        return durable(peer.name(), peer::measure);
    }

    private Measurement durable(String name, Steps steps) {
        return () -> {
            var results = new Results(name, Role.PEER, System.err);
            if (hasAny(Benchmark.durable(Benchmark.EMBEDDED)))
                attempt("workflows", results, () -> steps.measure(options.selection(), options.timing(), results));
            results.endLine();
            return results;
        };
    }

    private Results measureRay(PythonPeer ray) throws InterruptedException {
        Results theirs = measure(new RaySystem(ray), Role.PEER);
        if (hasAny(EmbeddingService.ALL))
            attempt(EmbeddingService.PREFIX, theirs, () -> embeddings(theirs).measureRay(ray, folders.cache()));
        if (hasAny(ServerReplicas.ALL))
            attempt(
                    ServerReplicas.PREFIX,
                    theirs,
                    new ServerReplicas(ray, folders, options.timing(), theirs)::measureRay);
        theirs.endLine();
        return theirs;
    }

    private EmbeddingService embeddings(Results results) throws IOException {
        return new EmbeddingService(options.timing(), this::has, results);
    }

    Results measureMobula() throws InterruptedException {
        var mobula = new MobulaSystem("Mobula", folders.programs());
        Results ours = measure(mobula, Role.MOBULA);
        part(Benchmark.EMBEDDED_START, ours, () -> {
            for (int i = 0; i < options.timing().starts(); i++) mobula.startEmbedded(ours);
        });
        if (hasAny(EmbeddingService.ALL)) {
            attempt(EmbeddingService.PREFIX, ours, () -> embeddings(ours).measureMobula(folders.root()));
            attempt("embeddings in Python", ours, () -> embeddings(ours).measurePython(folders));
        }
        if (hasAny(ServerReplicas.ALL))
            attempt(
                    ServerReplicas.PREFIX,
                    ours,
                    () -> new ServerReplicas(python(Peer.RAY), folders, options.timing(), ours).measureMobula());
        if (hasAny(BatchedRequests.ALL))
            attempt("batching", ours, () -> mobula.batching(benchmarks, options.timing(), ours));
        if (hasAny(KeyedRequests.ALL))
            attempt("routing by key", ours, () -> mobula.routingByKey(benchmarks, options.timing(), ours));
        if (hasAny(TrainingRuns.ALL))
            attempt("training", ours, () -> TrainingRuns.measure(benchmarks, options.timing(), ours));
        if (hasAny(PageTimes.ALL)) attempt("pages", ours, () -> PageTimes.measure(ours));
        if (hasAny(TriggerCosts.ALL)) attempt("triggers", ours, () -> TriggerCosts.measure(benchmarks, ours));
        if (hasAny(ShortCommands.ALL)) attempt("short commands", ours, () -> ShortCommands.measure(ours));
        if (hasAny(ApplyTimes.ALL)) attempt("apply", ours, () -> ApplyTimes.measure(ours));
        if (hasAny(RefreshTimes.ALL)) attempt("refresh", ours, () -> RefreshTimes.measure(ours));
        if (hasAny(NewFiles.ALL)) attempt("folders", ours, () -> NewFiles.measure(options.timing(), ours));
        if (hasAny(JournalWrites.ALL))
            attempt("forced writes", ours, () -> JournalWrites.measure(benchmarks, options.timing(), ours));
        if (hasAny(ContinuedRuns.ALL))
            attempt("continued run", ours, () -> ContinuedRuns.measure(folders, options.timing(), ours));
        if (hasAny(IdleCluster.ALL)) attempt("idle cluster", ours, () -> IdleCluster.measure(folders, ours));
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

    private Results measure(MeasuredSystem system, Role role) throws InterruptedException {
        Timing timing = options.timing();
        var results = new Results(system.name(), role, System.err);
        if (hasAny(Benchmark.MICRO))
            attempt("microbenchmarks", results, () -> system.micro(options.selection(), timing, results));
        if (hasAny(Benchmark.ACTOR_STARTS))
            attempt("actor starts", results, () -> {
                for (int i = 0; i < timing.starts(); i++) system.actorStarts(results);
            });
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
        return benchmarks.stream().anyMatch(benchmark -> benchmark.name().equals(name));
    }

    private boolean hasAny(List<Benchmark> group) {
        return group.stream().anyMatch(benchmarks::contains);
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
