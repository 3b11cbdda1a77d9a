package io.mobula.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Measures actors by key and saved maps, and Pekko's Cluster Sharding beside them. The caller has a process of its own. */
record KeyRuns(Bench.Options options, Folders folders, ShutdownGuard guard) {
    static final String PREFIX = "keys";

    private static final Benchmark FIRST = new Benchmark(
            "keys: first calls", Unit.PER_SECOND, "first call of each of 1 million keys, in 2 GB of heap");
    private static final Benchmark LATER =
            new Benchmark("keys: later calls", Unit.PER_SECOND, "second call of each; only Mobula saves these calls");
    private static final Benchmark SAVED =
            new Benchmark("keys: saved calls", Unit.PER_SECOND, "call of one of 10,000 keys, forced to disk");
    private static final List<Benchmark> STATES = Stream.of("one call", "one call of a plain actor")
            .flatMap(call -> Stream.of("1 KB", "1 GB")
                    .map(size -> new Benchmark(
                            "keys: " + call + ", " + size + " of state",
                            Unit.MILLISECONDS,
                            "changes 1 KB in a saved map")))
            .toList();

    static final List<Benchmark> ALL =
            Stream.concat(Stream.of(FIRST, LATER, SAVED), STATES.stream()).toList();

    private static final String PEKKO_VERSION = "1.7.0";
    private static final List<JavaPeer.Library> PEKKO = List.of(
            new JavaPeer.Library("org.apache.pekko", "pekko-cluster-sharding_2.13", PEKKO_VERSION),
            new JavaPeer.Library("org.apache.pekko", "pekko-persistence-query_2.13", PEKKO_VERSION),
            new JavaPeer.Library("org.apache.pekko", "pekko-persistence-jdbc_2.13", "1.1.1"),
            new JavaPeer.Library("org.postgresql", "postgresql", "42.7.13"));
    private static final List<String> PEKKO_FLAGS = List.of(
            "-Xms2g",
            "-Xmx2g",
            "-XX:+UseParallelGC",
            "--sun-misc-unsafe-memory-access=allow",
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED");

    /** The heap of {@link #PEKKO_FLAGS}, for Mobula's executor. */
    private static final List<String> SAME_HEAP =
            List.of("--set", "executor.heap=2GiB", "--set", "executor.flags=[\"-Xms2g\"]");

    /** Runs the program with a word and a size, against a server of its own. */
    private interface Program {
        void measure(String word, int size, Results results) throws IOException, InterruptedException;
    }

    List<Bench.Measurement> install(List<Peer> peers) throws IOException, InterruptedException {
        var columns = new ArrayList<>(List.of(column("Mobula", Results.Role.MOBULA, mobula())));
        if (peers.isEmpty()) return columns;
        var database =
                PostgresServer.find(System.getenv().getOrDefault("PATH", ""), folders.cache(), System.err::println);
        String name = "Pekko " + PEKKO_VERSION + " (PostgreSQL " + database.version() + ")";
        columns.add(column(name, Results.Role.PEER, pekko(database)));
        return columns;
    }

    private Bench.Measurement column(String name, Results.Role role, Program program) {
        return () -> {
            var results = new Results(name, role, System.err);
            boolean isQuick = options.timing().equals(Timing.QUICK);
            Selection selection = options.selection();
            if (selection.has(FIRST.name()) || selection.has(LATER.name()))
                for (int i = 0; i < options.timing().starts(); i++)
                    measure(program, "many", isQuick ? 10_000 : 1_000_000, results);
            if (selection.has(SAVED.name())) measure(program, "saved", isQuick ? 1 : 15, results);
            if (role == Results.Role.MOBULA && !selection.of(STATES).isEmpty())
                measure(program, "state", isQuick ? 10_000 : 1_000_000, results);
            results.endLine();
            return results;
        };
    }

    private void measure(Program program, String word, int size, Results results) throws InterruptedException {
        guard.check();
        try {
            program.measure(word, size, results);
        } catch (IOException failure) {
            guard.check();
            results.failed(word, failure);
        }
    }

    private Program mobula() throws IOException {
        var jar = ProgramJar.compile(
                folders,
                "mobula-keys",
                List.of(folders.root().resolve("dist/lib")),
                "keys/KeyLoad.java",
                "keys/MobulaKeys.java");
        int cpus = Runtime.getRuntime().availableProcessors();
        return (word, size, results) -> {
            try (LocalCluster cluster = LocalCluster.startIn(
                            DiskFolder.create().path(), 1, cpus, Map.of(), SAME_HEAP.toArray(String[]::new));
                    ChildProcess driver = ChildProcess.run(
                            folders.root(),
                            jar.file().toString(),
                            "MobulaKeys",
                            cluster.environment(),
                            word,
                            Integer.toString(size))) {
                driver.measureInto(results);
            }
        };
    }

    private Program pekko(PostgresServer postgres) throws IOException, InterruptedException {
        Path libraries = JavaPeer.Library.install(PEKKO, folders, System.err::println);
        var jar = ProgramJar.compile(folders, "pekko", List.of(libraries), "keys/KeyLoad.java", "keys/PekkoKeys.java");
        return (word, size, results) -> {
            try (DiskFolder data = DiskFolder.create();
                    DiskFolder logs = DiskFolder.create();
                    Server database =
                            word.equals("saved") ? postgres.start(data.path()) : new Server("", Map.of(), () -> {})) {
                String port = Integer.toString(HttpLoad.freePort());
                List<String> server = Stream.of("PekkoKeys", "server", port, database.address())
                        .filter(argument -> !argument.isEmpty())
                        .toList();
                List<String> caller =
                        jar.command(PEKKO_FLAGS, List.of("PekkoKeys", word, Integer.toString(size), port));
                var log = new LogFile(logs.path().resolve("program.log"));
                try (var _ = Server.start(
                                        jar.command(PEKKO_FLAGS, server),
                                        database.environment(),
                                        logs.path(),
                                        Server.READY)
                                .process();
                        ChildProcess driver = ChildProcess.isolated(caller, Map.of(), logs.path(), log)) {
                    driver.measureInto(results);
                } catch (IOException failure) {
                    throw new IOException(failure.getMessage() + " " + log.lastLines(), failure);
                }
            }
        };
    }
}
