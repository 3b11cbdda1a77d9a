package io.mobula.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Measures a Python replica whose route returns its input, so that only the way between Java and Python takes time. */
record PythonRoute(Path python, Folders folders, Timing timing) {
    private static final String BODY = "{\"x\":42}";
    private static final List<Integer> CLIENTS = List.of(32, 1);

    /** As for other servers, the JIT compiler needs over 20 s on two cores. */
    private static final int WARM_UP_FACTOR = 10;

    static final List<Benchmark> ALL = CLIENTS.stream()
            .map(clients -> List.of(
                    new Benchmark(name(clients, "requests"), Unit.PER_SECOND, "POST of small JSON to one replica"),
                    new Benchmark(name(clients, "median"), Unit.MILLISECONDS, "from a request to its answer"),
                    new Benchmark(name(clients, "p99"), Unit.MILLISECONDS, "from a request to its answer")))
            .flatMap(List::stream)
            .toList();

    private static String name(int clients, String figure) {
        return "%s route x %d: %s".formatted(PythonRuns.PREFIX, clients, figure);
    }

    void measureInto(Results results) throws IOException, InterruptedException {
        int port = HttpLoad.freePort();
        Path folder = Files.createTempDirectory(folders.work(), "route");
        Files.writeString(folder.resolve("echo.py"), """
                class Echo:
                    def answer(self, request):
                        return request
                """);
        Path file = Files.writeString(folder.resolve("serve.yaml"), """
                listen: {port: %d}
                python: {interpreter: "%s"}
                deployments: {echo: {python: "echo:Echo", post: {/noop: answer}, max-ongoing: 16}}
                """.formatted(port, python));
        try (LocalCluster cluster = MobulaSystem.cluster();
                ChildProcess deploy = ChildProcess.command(cluster.environment(), "serve", "deploy", file.toString())) {
            var _ = deploy.finish();
            load(CLIENTS.getFirst()).perSecond(port, WARM_UP_FACTOR * timing.warmUpSeconds());
            for (int clients : CLIENTS) measure(clients, port, results);
        }
    }

    private void measure(int clients, int port, Results results) throws IOException {
        HttpLoad load = load(clients);
        load.perSecond(port, timing.warmUpSeconds());
        for (int repeat = 0; repeat < timing.repeats(); repeat++) {
            HttpLoad.Answers answers = load.run(port, timing.seconds());
            results.add(name(clients, "requests"), HttpLoad.checkedRate(answers));
            results.add(name(clients, "median"), answers.latencyMillis(0.5));
            results.add(name(clients, "p99"), answers.latencyMillis(0.99));
        }
    }

    private static HttpLoad load(int clients) {
        return new HttpLoad(List.of(HttpLoad.request("/noop", "", BODY)), clients, "42}");
    }
}
