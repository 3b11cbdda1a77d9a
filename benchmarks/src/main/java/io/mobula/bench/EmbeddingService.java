package io.mobula.bench;

import java.io.File;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Measures the route {@code /embed} of the example {@code embeddings}, and the same model in Python, on Mobula and in Ray Serve. */
final class EmbeddingService {
    /** The beginning of all names. They run only if {@code --only} has it, because they download a model. */
    static final String PREFIX = "embeddings";

    private static final String IN_PYTHON = PREFIX + " in Python";
    private static final String FROM_NOTHING = PREFIX + ": first answer, from nothing";
    private static final String NEW_CLUSTER = PREFIX + ": first answer, new cluster";
    private static final String USED_CLUSTER = PREFIX + ": first answer, used cluster";
    private static final String EMBEDDED = PREFIX + ": first answer, embedded";
    private static final List<Integer> CLIENTS = List.of(1, 32);
    static final List<Benchmark> ALL = all();

    private static final String MAIN = "io.mobula.examples.embeddings.Main";
    private static final String MODEL = "models/Xenova/all-MiniLM-L6-v2";
    private static final String BODY =
            "{\"text\":\"How do I return to the previous version of my model when errors rise?\"}";

    /** A model's requests take longer than a microbenchmark's, so warm-up and repeats last this many times as long. */
    private static final int TIME_FACTOR = 2;

    /** The example removes its deployment at a signal only once it is in {@code await()}. Otherwise that deployment would answer for the next start. */
    private static final Duration UNTIL_AWAIT = Duration.ofSeconds(1);

    private static final long START_LIMIT_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final Timing timing;
    private final Predicate<String> chosen;
    private final Results results;
    private final int port;

    EmbeddingService(Timing timing, Predicate<String> chosen, Results results) throws IOException {
        this.timing = timing;
        this.chosen = chosen;
        this.results = results;
        this.port = HttpLoad.freePort();
    }

    private static List<Benchmark> all() {
        var all = new ArrayList<>(List.of(
                new Benchmark(FROM_NOTHING, Unit.SECONDS, "one node and the program are started"),
                new Benchmark(NEW_CLUSTER, Unit.SECONDS, "the part of it after the node's start"),
                new Benchmark(USED_CLUSTER, Unit.SECONDS, "the program once more on that node"),
                new Benchmark(EMBEDDED, Unit.SECONDS, "the program without a cluster")));
        for (String service : List.of(PREFIX, IN_PYTHON)) {
            for (int clients : CLIENTS) {
                String name = name(service, clients);
                all.add(new Benchmark(name + "requests", Unit.PER_SECOND, "one sentence in, 384 numbers out"));
                all.add(new Benchmark(name + "median", Unit.MILLISECONDS, "from a request to its answer"));
                all.add(new Benchmark(name + "p99", Unit.MILLISECONDS, "the same, 99th percentile"));
                all.add(new Benchmark(name + "succeeded", Unit.PERCENT, "answers with status 200"));
            }
        }
        return List.copyOf(all);
    }

    private static String name(String service, int clients) {
        return service + " x " + clients + ": ";
    }

    /** @param root the folder of a clone */
    void measureMobula(Path root) throws IOException, InterruptedException {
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
            for (int left = timing.starts(); left > 0; left--) {
                results.add(EMBEDDED, example.run(Map.of(), false));
                long start = System.nanoTime();
                try (LocalCluster cluster = MobulaSystem.cluster()) {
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
                    if (thenLoad) load(PREFIX);
                    Thread.sleep(UNTIL_AWAIT);
                    return seconds;
                } finally {
                    program.process().destroy();
                }
            }
        }
    }

    /** Needs uv, and the model that the example has downloaded. */
    void measurePython(Folders folders) throws IOException, InterruptedException {
        if (CLIENTS.stream().noneMatch(clients -> chosen.test(name(IN_PYTHON, clients) + "requests"))) return;
        Path project = folders.programs().resolve(PREFIX);
        String text = Files.readString(project.resolve("serve.yaml"))
                .replace("8000", Integer.toString(port))
                .replace("./all-MiniLM-L6-v2", "\"" + folders.cache().resolve(MODEL) + "\"");
        Path file = Files.writeString(
                folders.work().resolve("embeddings.yaml"), text + "python: {project: \"" + project + "\"}\n");
        try (LocalCluster cluster = MobulaSystem.cluster();
                ChildProcess deploy = ChildProcess.command(cluster.environment(), "serve", "deploy", file.toString())) {
            var _ = deploy.finish();
            load(IN_PYTHON);
        }
    }

    /** @param cache the folder into which the example has downloaded the model */
    void measureRay(PythonPeer ray, Path cache) throws IOException, InterruptedException {
        ray.installAlso("onnxruntime==1.26.0", "tokenizers==0.22.1"); // the same ONNX Runtime as the example
        for (int left = timing.starts(); left > 0; left--) {
            long start = System.nanoTime();
            try (ChildProcess program = ray.program(PREFIX, cache.resolve(MODEL).toString(), Integer.toString(port))) {
                results.add(FROM_NOTHING, firstAnswer(program, start));
                if (left == 1) load(PREFIX, IN_PYTHON);
            } catch (IOException e) {
                throw ray.withLastLogLine(e);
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
        throw new IOException("The embedding service has ended, or has not answered within five minutes.");
    }

    /** @param services the rows that get the figures. Ray's one service stands beside both of Mobula's */
    private void load(String... services) throws IOException {
        for (int clients : CLIENTS.reversed()) { // many clients warm the server up sooner
            List<String> names = Stream.of(services)
                    .map(service -> name(service, clients))
                    .filter(name -> chosen.test(name + "requests"))
                    .toList();
            if (names.isEmpty()) continue;
            var load = new HttpLoad("/embed", BODY, clients);
            var _ = load.run(port, TIME_FACTOR * timing.warmUpSeconds());
            for (int repeat = 0; repeat < timing.repeats(); repeat++) {
                HttpLoad.Answers answers = load.run(port, TIME_FACTOR * timing.seconds());
                for (String name : names) {
                    results.add(name + "requests", answers.perSecond());
                    results.add(name + "median", answers.latencyMillis(0.5));
                    results.add(name + "p99", answers.latencyMillis(0.99));
                    results.add(name + "succeeded", answers.succeededPercent());
                }
            }
        }
    }
}
