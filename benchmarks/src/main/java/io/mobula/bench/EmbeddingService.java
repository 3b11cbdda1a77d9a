package io.mobula.bench;

import java.io.File;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Measures the route {@code /embed} of the example {@code embeddings}, and the same model in Python, on Mobula and in Ray Serve. */
final class EmbeddingService {
    private static final String PREFIX = "embeddings";
    private static final String IN_PYTHON = PREFIX + " in Python";
    private static final Benchmark FROM_NOTHING =
            Benchmark.seconds(PREFIX + ": first answer, from nothing", "one node and the program are started");
    private static final Benchmark NEW_CLUSTER =
            Benchmark.seconds(PREFIX + ": first answer, new cluster", "the part of it after the node's start");
    private static final Benchmark USED_CLUSTER =
            Benchmark.seconds(PREFIX + ": first answer, used cluster", "the program once more on that node");
    private static final Benchmark EMBEDDED =
            Benchmark.seconds(PREFIX + ": first answer, embedded", "the program without a cluster");
    private static final List<Integer> CLIENTS = List.of(1, 32);

    static final List<Part> PARTS = List.of(
            new Part(
                    Stream.concat(Stream.of(FROM_NOTHING, NEW_CLUSTER, USED_CLUSTER, EMBEDDED), rows(PREFIX))
                            .toList(),
                    (bench, results) -> new EmbeddingService(bench, results)
                            .measureMobula(bench.folders().root())),
            new Part(
                    rows(IN_PYTHON).toList(),
                    (bench, results) -> new EmbeddingService(bench, results).measurePython(bench.folders())));
    static final Part ON_RAY =
            new Part(Part.rowsOf(PARTS), (bench, results) -> new EmbeddingService(bench, results).measureRay());

    private static final String MAIN = "io.mobula.examples.embeddings.Main";
    private static final String MODEL = "models/Xenova/all-MiniLM-L6-v2";
    private static final String BODY =
            "{\"text\":\"How do I return to the previous version of my model when errors rise?\"}";

    /** A model's requests take longer than a microbenchmark's, so warm-up and repeats last this many times as long. */
    private static final int TIME_FACTOR = 2;

    /** The example removes its deployment at a signal only once it is in {@code await()}. Otherwise that deployment would answer for the next start. */
    private static final Duration UNTIL_AWAIT = Duration.ofSeconds(1);

    private static final long START_LIMIT_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final Harness bench;
    private final Results results;
    private final int port;

    private EmbeddingService(Harness bench, Results results) throws IOException {
        this.bench = bench;
        this.results = results;
        this.port = HttpLoad.freePort();
    }

    private static Stream<Benchmark> rows(String service) {
        return CLIENTS.stream().flatMap(clients -> rows(service, clients).stream());
    }

    private static List<Benchmark> rows(String service, int clients) {
        return HttpRuns.latencyRows(service + " x " + clients, "one sentence in, 384 numbers out");
    }

    /** @param root the folder of a clone */
    private void measureMobula(Path root) throws IOException, InterruptedException {
        String withLibraries =
                ChildProcess.lastLineOf(List.of(root.resolve("bin/example").toString(), "--class-path", PREFIX));
        String classPath = Stream.of(withLibraries.split(File.pathSeparator))
                .filter(entry -> !Files.exists(
                        root.resolve("dist/lib").resolve(Path.of(entry).getFileName())))
                .collect(Collectors.joining(File.pathSeparator));
        Path noDocuments = Files.createTempDirectory("mobula-bench");
        try {
            var example = new Example(root, classPath, noDocuments);
            var _ = example.run(Map.of(), false); // downloads the model
            for (int left = bench.timing().starts(); left > 0; left--) {
                results.add(EMBEDDED, example.run(Map.of(), false));
                long start = System.nanoTime();
                try (LocalCluster cluster = LocalCluster.oneNode()) {
                    double clusterSeconds = Timing.secondsSince(start);
                    double seconds = example.run(cluster.environment(), false);
                    results.add(FROM_NOTHING, clusterSeconds + seconds);
                    results.add(NEW_CLUSTER, seconds);
                    results.add(USED_CLUSTER, example.run(cluster.environment(), left == 1));
                }
            }
        } finally {
            Files.delete(noDocuments);
        }
    }

    private final class Example {
        private final Path root;
        private final String classPath;
        private final String[] arguments;

        Example(Path root, String classPath, Path documents) {
            this.root = root;
            this.classPath = classPath;
            this.arguments = new String[] {"--documents", documents.toString(), "--port", Integer.toString(port)};
        }

        /** Returns the seconds until the first answer. */
        double run(Map<String, String> environment, boolean thenLoad) throws IOException, InterruptedException {
            long start = System.nanoTime();
            try (ChildProcess program = ChildProcess.run(root, classPath, MAIN, environment, arguments)) {
                try {
                    double seconds = firstAnswer(program, start);
                    program.lineWith("passages");
                    if (thenLoad) load(PREFIX, port);
                    Thread.sleep(UNTIL_AWAIT);
                    return seconds;
                } finally {
                    program.process().destroy();
                }
            }
        }
    }

    /** Needs uv, and the model that the example has downloaded. */
    private void measurePython(Folders folders) throws IOException, InterruptedException {
        Path project = folders.programs().resolve(PREFIX);
        String text = Files.readString(project.resolve("serve.yaml"))
                .replace("./all-MiniLM-L6-v2", "\"" + folders.cache().resolve(MODEL) + "\"");
        HttpRuns.deployed(
                Files.createTempDirectory(folders.work(), PREFIX),
                chosen -> text.replace("8000", Integer.toString(chosen)) + "python: {project: \"" + project + "\"}\n",
                chosen -> load(IN_PYTHON, chosen));
    }

    /** Ray's one service stands beside both of Mobula's. It needs the model that the example has downloaded. */
    private void measureRay() throws IOException, InterruptedException {
        PythonPeer ray = bench.python(Peer.RAY, "onnxruntime==1.26.0", "tokenizers==0.22.1"); // as in the example
        String model = bench.folders().cache().resolve(MODEL).toString();
        for (int left = bench.timing().starts(); left > 0; left--) {
            long start = System.nanoTime();
            try (ChildProcess program = ray.start(PREFIX, model, Integer.toString(port))) {
                results.add(FROM_NOTHING, firstAnswer(program, start));
                if (left == 1) for (String service : List.of(PREFIX, IN_PYTHON)) load(service, port);
            }
        }
    }

    private double firstAnswer(ChildProcess server, long startNanos) throws IOException, InterruptedException {
        while (server.process().isAlive() && System.nanoTime() - startNanos < START_LIMIT_NANOS) {
            try {
                if (new HttpLoad("/embed", BODY, 1).run(port, 0).failure().isEmpty())
                    return Timing.secondsSince(startNanos);
            } catch (SocketException notListening) {
                // asks again below
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
        throw server.failure("The embedding service has ended, or has not answered within five minutes.");
    }

    private void load(String service, int serverPort) throws IOException {
        Timing usual = bench.timing();
        var longer = new Timing(TIME_FACTOR * usual.warmUpSeconds(), usual.repeats(), TIME_FACTOR * usual.seconds());
        for (int clients : CLIENTS.reversed()) // many clients warm the server up sooner
        if (bench.hasAny(rows(service, clients)))
                HttpRuns.latencies(
                        new HttpLoad("/embed", BODY, clients), serverPort, rows(service, clients), longer, results);
    }
}
