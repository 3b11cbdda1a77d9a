package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.cli.text.Console;
import io.mobula.discovery.SupervisorState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The command {@code mobula bench --nodes N,…}: starts a cluster of each size on this machine and runs 100,000 empty tasks on it. Fails if a process dies. */
public final class ClusterSizes {
    private static final int TASKS = 100_000;
    private static final int FAILED = 1;
    private static final int USAGE_ERROR = 2;

    private ClusterSizes() {}

    /** @param arguments the sizes, separated by commas; then options for {@code mobula cluster up} */
    public static void main(String[] arguments) throws InterruptedException {
        Console console = Console.system(System.getenv());
        if (arguments.length == 0 || !arguments[0].matches("\\d{1,3}(,\\d{1,3})*")) {
            console.failure("--nodes needs numbers, such as 3,8,16,32.\nTry 'mobula bench --help'.");
            System.exit(USAGE_ERROR);
        }
        console.line("| nodes | start | 100,000 tasks | processes that ran tasks | deaths | memory |");
        console.line("|---|---|---|---|---|---|");
        String[] options = Arrays.copyOfRange(arguments, 1, arguments.length);
        long deaths = 0;
        try (ShutdownGuard guard = ShutdownGuard.install()) {
            for (String size : arguments[0].split(",", -1)) {
                guard.check();
                deaths += measure(Integer.parseInt(size), options, console);
            }
        } catch (IOException e) {
            console.failure(String.valueOf(e.getMessage()));
            System.exit(FAILED);
        }
        if (deaths > 0) System.exit(FAILED);
    }

    /** Prints one row, and returns the number of deaths. */
    private static long measure(int nodes, String[] options, Console console) throws IOException, InterruptedException {
        long begunNanos = System.nanoTime();
        try (var cluster = LocalCluster.start(nodes, 1, Map.of(), options)) {
            double startSeconds = Timing.secondsSince(begunNanos);
            List<SupervisorState.Node> before = cluster.nodes();
            try (Mobula mobula = Mobula.connect(cluster.options())) {
                long submitNanos = System.nanoTime();
                Set<Long> hosts = runTasks(mobula);
                double taskSeconds = Timing.secondsSince(submitNanos);
                double mebibytes = ProcessMemory.idle(List.of(cluster.process()));
                // A dead node or executor ends, so its process id shows the death.
                var pids = new HashSet<>(hosts);
                before.forEach(node -> pids.add(node.pid()));
                long ended = pids.stream()
                        .filter(pid -> ProcessHandle.of(pid).isEmpty())
                        .count();
                long deaths = Math.max(ended, nodes - mobula.cluster().nodes().size());
                console.line(String.format(
                        Locale.ROOT,
                        "| %d | %.1f s | %.1f s | %d | %d | %,.0f MiB |",
                        nodes,
                        startSeconds,
                        taskSeconds,
                        hosts.size(),
                        deaths,
                        mebibytes));
                return deaths;
            }
        }
    }

    /** Returns the ids of the processes that ran the tasks. */
    private static Set<Long> runTasks(Mobula mobula) {
        var refs = new ArrayList<ObjectRef<Long>>();
        for (int i = 0; i < TASKS; i++)
            refs.add(mobula.submit(() -> ProcessHandle.current().pid()));
        return new HashSet<>(mobula.getAll(refs));
    }
}
