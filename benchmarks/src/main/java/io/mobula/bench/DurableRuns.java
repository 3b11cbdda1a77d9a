package io.mobula.bench;

import io.mobula.bench.Harness.Measurement;
import io.mobula.bench.Results.Role;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Measures durable steps on Mobula, and on workflow systems. Those in Python have a script that builds on {@code durable_peer.py}. */
final class DurableRuns {
    // The name of a row is one of these, followed by EMBEDDED or REPLICATED.
    static final String STEP = "durable step";
    static final String FAN_OUT = "durable fan-out";
    static final String FIRST_STEP = "durable first step";
    static final String CACHED_STEPS = "durable cached steps";
    static final String UNSAVED_SWEEP = "durable sweep without resume";
    static final String SAVED_SWEEP = "durable sweep with resume";
    static final String SWEEP_COST = "durable sweep cost";
    static final String EMBEDDED = ", embedded";
    static final String REPLICATED = ", 3 control nodes";

    static final List<Part> PARTS = List.of(
            new Part(rows(EMBEDDED), (bench, results) -> {
                try (DiskFolder folder = DiskFolder.create()) {
                    ChildProcess.java(DurableSteps.class, folder.asMobulaFolder(), bench.arguments(EMBEDDED))
                            .measureInto(results);
                }
            }),
            new Part(rows(REPLICATED), (bench, results) -> {
                try (var cluster =
                        LocalCluster.startControlNodes(3, Runtime.getRuntime().availableProcessors())) {
                    ChildProcess.java(DurableSteps.class, cluster.environment(), bench.arguments(REPLICATED))
                            .measureInto(results);
                }
            }));

    private static final int QUICK_DIVISOR = 10;

    private DurableRuns() {}

    static List<Benchmark> rows(String place) {
        return List.of(
                Benchmark.millis(STEP + place, "empty step, one after the other"),
                Benchmark.rate(FAN_OUT + place, "step in a map over 10,000 items (peers: fewer)"),
                Benchmark.millis(FIRST_STEP + place, "from the start of a run until its first step runs"),
                Benchmark.millis(CACHED_STEPS + place, "run of 2,000 steps, all found in the cache"),
                Benchmark.seconds(UNSAVED_SWEEP + place, "100 trials that only report, 10 times each"),
                Benchmark.seconds(SAVED_SWEEP + place, "the same with `resume()`"),
                Benchmark.seconds(SWEEP_COST + place, "the time that `resume()` adds"));
    }

    static Measurement install(Harness bench) throws IOException, InterruptedException {
        var columns = new ArrayList<>(List.of(new Harness.Column("Mobula", Role.MOBULA, PARTS)));
        for (Peer peer : bench.section().peers()) columns.add(install(peer, bench));
        return bench.columns(columns);
    }

    private static Harness.Column install(Peer peer, Harness bench) throws IOException, InterruptedException {
        if (peer.isJava()) {
            JavaPeer java = JavaPeer.install(peer, bench.folders());
            return column(java.name(), java::measureSteps);
        }
        PythonPeer python = bench.python(peer);
        if (peer == Peer.TEMPORAL) {
            var server = TemporalServer.find(bench.folders());
            String name = "Temporal " + server.version() + " (SDK " + python.version() + ")";
            return column(name, steps(python, 100, 300, server::start));
        }
        return column(
                python.name(),
                switch (peer) {
                    case DBOS -> steps(python, 200, 1_000, _ -> Server.NONE);
                    case PREFECT -> steps(python, 100, 100, _ -> Server.NONE);
                    case LUIGI -> steps(python, 200, 500, _ -> Server.NONE);
                    default -> throw new IllegalArgumentException(peer.word() + " has no durable steps");
                });
    }

    private static Harness.Column column(String name, Part.Work steps) {
        return new Harness.Column(name, Role.PEER, List.of(new Part(rows(EMBEDDED), steps)));
    }

    /** @param chain steps in a row; like {@code fanOut}, chosen so that a run takes the peer a few seconds at most */
    private static Part.Work steps(PythonPeer python, int chain, int fanOut, Server.Starter starter) {
        return (bench, results) -> {
            try (DiskFolder folder = DiskFolder.create();
                    Server server = starter.start(folder.path())) {
                var arguments =
                        new ArrayList<>(List.of(bench.arguments(folder.path().toString())));
                arguments.add(Integer.toString(bench.timing().size(chain, QUICK_DIVISOR)));
                arguments.add(Integer.toString(bench.timing().size(fanOut, QUICK_DIVISOR)));
                arguments.add(
                        Integer.toString(DurableSteps.Sizes.of(bench.timing()).cached()));
                if (!server.address().isEmpty()) arguments.add(server.address());
                python.start(arguments.toArray(String[]::new)).measureInto(results);
            }
        };
    }
}
