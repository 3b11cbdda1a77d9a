package io.mobula.bench;

import io.mobula.bench.Harness.Measurement;
import io.mobula.bench.Results.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Measures actors by key and saved maps, and Pekko's Cluster Sharding beside them. The caller has a process of its own. */
final class KeyRuns {

    private static final Benchmark FIRST =
            Benchmark.rate("keys: first calls", "first call of each of 1 million keys, in 2 GB of heap");
    private static final Benchmark LATER =
            Benchmark.rate("keys: later calls", "second call of each; only Mobula saves these calls");
    private static final Benchmark SAVED =
            Benchmark.rate("keys: saved calls", "call of one of 10,000 keys, forced to disk");
    private static final List<Benchmark> STATES = Stream.of("one call", "one call of a plain actor")
            .flatMap(call -> Stream.of("1 KB", "1 GB")
                    .map(size -> Benchmark.millis(
                            "keys: " + call + ", " + size + " of state", "changes 1 KB in a saved map")))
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

    private KeyRuns() {}

    static Measurement install(Harness bench) throws IOException, InterruptedException {
        Program mobula = mobula(bench.folders());
        List<Part> parts = new ArrayList<>(calls(mobula));
        parts.add(part(STATES, mobula, "state", 1_000_000));
        var columns = new ArrayList<>(List.of(new Harness.Column("Mobula", Role.MOBULA, parts)));
        if (!bench.section().peers().isEmpty()) {
            var database = PostgresServer.find(bench.folders());
            String name = "Pekko " + PEKKO_VERSION + " (PostgreSQL " + database.version() + ")";
            columns.add(new Harness.Column(name, Role.PEER, calls(pekko(database, bench.folders()))));
        }
        return bench.columns(columns);
    }

    private static List<Part> calls(Program program) {
        return List.of(
                part(List.of(FIRST, LATER), program, "many", 1_000_000).repeated(),
                part(List.of(SAVED), program, "saved", 15));
    }

    private static Part part(List<Benchmark> rows, Program program, String word, int size) {
        return new Part(
                rows, (bench, results) -> program.measure(word, bench.timing().size(size, 100), results));
    }

    private static Program mobula(Folders folders) throws IOException {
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

    private static Program pekko(PostgresServer postgres, Folders folders) throws IOException, InterruptedException {
        Path libraries = JavaPeer.Library.install(PEKKO, folders);
        var jar = ProgramJar.compile(folders, "pekko", List.of(libraries), "keys/KeyLoad.java", "keys/PekkoKeys.java");
        return (word, size, results) -> {
            try (DiskFolder data = DiskFolder.create();
                    DiskFolder logs = DiskFolder.create();
                    Server database = word.equals("saved") ? postgres.start(data.path()) : Server.NONE) {
                String port = Integer.toString(HttpLoad.freePort());
                List<String> server = Stream.of("PekkoKeys", "server", port, database.address())
                        .filter(argument -> !argument.isEmpty())
                        .toList();
                List<String> caller =
                        jar.command(PEKKO_FLAGS, List.of("PekkoKeys", word, Integer.toString(size), port));
                try (var _ = Server.start(
                                jar.command(PEKKO_FLAGS, server), database.environment(), logs.path(), Server.READY)
                        .process()) {
                    ChildProcess.isolated(caller, Map.of(), logs.path()).measureInto(results);
                }
            }
        };
    }
}
