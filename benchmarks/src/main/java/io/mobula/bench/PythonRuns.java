package io.mobula.bench;

import io.mobula.bench.Harness.Measurement;
import io.mobula.bench.Results.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Measures the same Python code on Mobula's Python workers and on Ray, with the interpreter and the packages of Ray. */
final class PythonRuns {
    private static final String PREFIX = "python";
    static final String SYNC = "python tasks sync";
    static final String ASYNC = "python tasks async";
    static final String IN = "python 100 MB in";
    static final String OUT = "python 100 MB out";
    static final String START = "python worker start";
    static final String LONG_SWEEP = "python sweep of 100 trials";
    static final String SHORT_SWEEP = "python sweep of 20 trials";

    private static final List<Benchmark> OF_TASKS = List.of(
            Benchmark.rate(SYNC, "empty task and its result, one at a time"),
            Benchmark.rate(ASYNC, "empty task, 1,000 at once"),
            Benchmark.millis(IN, "task that sums a stored array"),
            Benchmark.millis(OUT, "task that fills and returns an array, which stays on the node"),
            Benchmark.millis(START, "new actor that needs scikit-learn, until its first answer"),
            Benchmark.seconds(
                    LONG_SWEEP,
                    "short scikit-learn trials; each system reuses its processes (`reuseProcesses`, `reuse_actors`)"),
            Benchmark.seconds(SHORT_SWEEP, "the same trials; a new process for each, as is the default of both"));

    private static final List<Integer> CLIENTS = List.of(32, 1);
    private static final List<Benchmark> OF_ROUTE =
            CLIENTS.stream().flatMap(clients -> routeRows(clients).stream()).toList();

    static final List<Benchmark> ALL =
            Stream.concat(OF_TASKS.stream(), OF_ROUTE.stream()).toList();

    private PythonRuns() {}

    static Measurement install(Harness bench) throws IOException, InterruptedException {
        PythonPeer ray = bench.python(Peer.RAY, "scikit-learn");
        String[] arguments = bench.arguments(
                bench.folders().programs().resolve(PREFIX).toString(),
                ray.python().toString());
        List<Part> ours = List.of(
                new Part(OF_ROUTE, (_, results) -> route(ray.python(), bench, results)),
                new Part(OF_TASKS, (_, results) -> Harness.onNode(PythonWork.class, results, arguments)));
        var columns = new ArrayList<>(List.of(new Harness.Column("Mobula", Role.MOBULA, ours)));
        if (!bench.section().peers().isEmpty()) {
            var tasks = new Part(
                    OF_TASKS, (_, results) -> ray.start(bench.arguments(PREFIX)).measureInto(results));
            columns.add(new Harness.Column(ray.name(), Role.PEER, List.of(tasks)));
        }
        if (bench.has(Section.row(LONG_SWEEP))) {
            var sweep = new Part(ALL, (_, results) -> sweepInPool(ray, bench, results));
            columns.add(new Harness.Column("process pool", Role.LIMIT, List.of(sweep)));
        }
        return bench.columns(columns);
    }

    private static void sweepInPool(PythonPeer python, Harness bench, Results results)
            throws IOException, InterruptedException {
        Timing timing = bench.timing();
        List<String> command = python.command(
                bench.folders().programs().resolve("pool_sweep.py"),
                List.of(LONG_SWEEP, Integer.toString(timing.size(100, 10)), Integer.toString(timing.starts())));
        ChildProcess.isolated(command, Map.of(), bench.folders().work()).measureInto(results);
    }

    private static List<Benchmark> routeRows(int clients) {
        return HttpRuns.latencyRows(PREFIX + " route x " + clients, "POST of small JSON to one replica");
    }

    /** The route returns its input, so that only the way between Java and Python takes time. */
    private static void route(Path python, Harness bench, Results results) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(bench.folders().work(), "route");
        Files.writeString(folder.resolve("echo.py"), """
                class Echo:
                    def answer(self, request):
                        return request
                """);
        String yaml = """
                python: {interpreter: "%s"}
                deployments: {echo: {python: "echo:Echo", post: {/noop: answer}, max-ongoing: 16}}
                """.formatted(python);
        List<byte[]> request = List.of(HttpLoad.request("/noop", "", "{\"x\":42}"));
        HttpRuns.deployed(folder, port -> yaml + "listen: {port: " + port + "}\n", port -> {
            double warmUpSeconds = HttpRuns.WARM_UP_FACTOR * bench.timing().warmUpSeconds();
            new HttpLoad(request, CLIENTS.getFirst(), "42}").perSecond(port, warmUpSeconds);
            for (int clients : CLIENTS)
                HttpRuns.latencies(
                        new HttpLoad(request, clients, "42}"), port, routeRows(clients), bench.timing(), results);
        });
    }
}
