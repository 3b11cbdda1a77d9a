package io.mobula.bench;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.discovery.SupervisorState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Measures what an idle driver costs its home and another node. 100 drivers of this JVM connect over TCP to the first of two nodes, which have no executors, so that only the connections count. Works only on Linux. */
final class IdleDrivers {
    private static final List<Benchmark> CONNECTED = rows("connected");
    private static final List<Benchmark> USED = rows("after a task on the other node");
    static final Part PART =
            new Part(Stream.concat(CONNECTED.stream(), USED.stream()).toList(), IdleDrivers::measure);

    /** Pause before a measurement, in which unused threads end and compilers finish. */
    private static final Duration SETTLE = Duration.ofSeconds(16);

    private static final Duration WINDOW = Duration.ofSeconds(10);

    private IdleDrivers() {}

    private static List<Benchmark> rows(String state) {
        return Stream.of("home", "other node")
                .map(node -> "drivers " + state + ", " + node)
                .flatMap(name -> Stream.of(
                        new Benchmark(name + ": threads", Unit.COUNT, "for each driver"),
                        new Benchmark(name + ": descriptors", Unit.COUNT, "for each driver"),
                        Benchmark.millis(name + ": CPU", "for each driver and minute")))
                .toList();
    }

    private static void measure(Harness bench, Results results) throws IOException, InterruptedException {
        int count = bench.timing().size(100, 20);
        var drivers = new ArrayList<Mobula>();
        try (var cluster = LocalCluster.start(
                2,
                2,
                Map.of(),
                "--set",
                "node.flags=[\"-Dtests.without-executors=true\"]",
                "--set",
                "node.unix-socket=off")) {
            List<SupervisorState.Node> nodes = cluster.nodes();
            var options = ConnectOptions.to(nodes.getFirst().address()).withDirectory(cluster.folder());
            try {
                List<Double> without = costs(nodes);
                for (int i = 0; i < count; i++) drivers.add(Mobula.connect(options));
                List<Double> connected = costs(nodes);
                for (Mobula driver : drivers)
                    driver.task()
                            .onNode(nodes.getLast().name())
                            .submit(FirstResult.task())
                            .get();
                List<Double> used = costs(nodes);
                for (int i = 0; i < without.size(); i++) {
                    results.add(CONNECTED.get(i), (connected.get(i) - without.get(i)) / count);
                    results.add(USED.get(i), (used.get(i) - without.get(i)) / count);
                }
            } finally {
                drivers.forEach(Mobula::close);
            }
        }
    }

    /** The figures of the nodes, in the order of {@link #rows}. */
    private static List<Double> costs(List<SupervisorState.Node> nodes) throws IOException, InterruptedException {
        Thread.sleep(SETTLE);
        List<Duration> before = nodes.stream().map(IdleDrivers::cpu).toList();
        Thread.sleep(WINDOW);
        var costs = new ArrayList<Double>();
        for (int i = 0; i < nodes.size(); i++) {
            SupervisorState.Node node = nodes.get(i);
            double millis = cpu(node).minus(before.get(i)).toMillis() / (double) WINDOW.toSeconds();
            costs.addAll(List.of(entries(node, "task"), entries(node, "fd"), 60 * millis));
        }
        return costs;
    }

    private static Duration cpu(SupervisorState.Node node) {
        return ProcessHandle.of(node.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
    }

    private static double entries(SupervisorState.Node node, String folder) throws IOException {
        try (Stream<Path> entries = Files.list(Path.of("/proc", Long.toString(node.pid()), folder))) {
            return (double) entries.count();
        }
    }
}
