package io.mobula.bench;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.cli.cluster.SupervisorState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures what an idle driver costs its home and another node. Works only on Linux, and is not part of {@code mobula bench}.
 *
 * <p>{@code java -cp … io.mobula.bench.IdleDrivers [DRIVERS]} connects 100 drivers, or as many as given, over TCP to the first of two nodes in shared mode. All drivers are in this JVM.
 */
public final class IdleDrivers {
    private static final int USUAL_DRIVERS = 100;

    /** Pause before a measurement, in which unused threads end and compilers finish. */
    private static final Duration SETTLE = Duration.ofSeconds(16);

    private static final Duration WINDOW = Duration.ofSeconds(10);

    private record Cost(long threads, long descriptors, double cpuMillisPerSecond) {}

    private IdleDrivers() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int count = arguments.length > 0 ? Integer.parseInt(arguments[0]) : USUAL_DRIVERS;
        var drivers = new ArrayList<Mobula>();
        try (var cluster =
                LocalCluster.start(2, 2, Map.of(), "--set", "executor.mode=shared", "--set", "node.unix-socket=off")) {
            List<SupervisorState.Node> nodes = cluster.nodes();
            var options = ConnectOptions.to(nodes.getFirst().address()).withDirectory(cluster.folder());
            try {
                List<Cost> without = measure(nodes);
                for (int i = 0; i < count; i++) drivers.add(Mobula.connect(options));
                print("without tasks", count, without, measure(nodes));
                for (Mobula driver : drivers)
                    driver.task().onNode(nodes.getLast().name()).submit(() -> 1).get();
                print("after a task on the other node", count, without, measure(nodes));
            } finally {
                drivers.forEach(Mobula::close);
            }
        }
    }

    private static List<Cost> measure(List<SupervisorState.Node> nodes) throws IOException, InterruptedException {
        Thread.sleep(SETTLE);
        List<Duration> before = nodes.stream().map(IdleDrivers::cpu).toList();
        Thread.sleep(WINDOW);
        var costs = new ArrayList<Cost>();
        for (int i = 0; i < nodes.size(); i++) {
            SupervisorState.Node node = nodes.get(i);
            double millis = cpu(node).minus(before.get(i)).toMillis() / (double) WINDOW.toSeconds();
            costs.add(new Cost(entries(node, "task"), entries(node, "fd"), millis));
        }
        return costs;
    }

    private static Duration cpu(SupervisorState.Node node) {
        return ProcessHandle.of(node.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
    }

    private static long entries(SupervisorState.Node node, String folder) throws IOException {
        try (Stream<Path> entries = Files.list(Path.of("/proc", Long.toString(node.pid()), folder))) {
            return entries.count();
        }
    }

    private static void print(String label, double drivers, List<Cost> without, List<Cost> with) {
        System.out.println("For each driver, " + label);
        for (int i = 0; i < with.size(); i++) {
            Cost base = without.get(i);
            Cost now = with.get(i);
            System.out.printf(
                    "  %-10s %.2f threads, %.2f descriptors, %.3f ms of CPU per second (node: %.0f ms, without drivers %.0f ms)%n",
                    i == 0 ? "home" : "other node",
                    (now.threads() - base.threads()) / drivers,
                    (now.descriptors() - base.descriptors()) / drivers,
                    (now.cpuMillisPerSecond() - base.cpuMillisPerSecond()) / drivers,
                    now.cpuMillisPerSecond(),
                    base.cpuMillisPerSecond());
        }
    }
}
