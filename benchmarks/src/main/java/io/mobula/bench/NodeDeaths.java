package io.mobula.bench;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.discovery.SupervisorState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Pauses a node that runs a task and an actor. Measures the time until the cluster declares the node dead, and until both run on other nodes.
 *
 * <p>The node is paused, not killed, because the supervisor would restart a killed node at once, and the new process could reveal the death earlier.
 */
record NodeDeaths(String profile, String timeout) {
    static final List<Part> PARTS =
            List.of(new NodeDeaths("", "3s").part(), new NodeDeaths(" in the profile lan", "1500ms").part());

    private static final int NODES = 3;
    private static final int CPUS_OF_NODE = 2;

    private Benchmark row(String event) {
        return Benchmark.seconds("recovery: silent node" + profile + ", " + event, "");
    }

    private Part part() {
        return new Part(List.of(row("declared dead"), row("task runs"), row("actor lives")), (bench, results) -> {
            try (var cluster = LocalCluster.start(
                            NODES, CPUS_OF_NODE, Map.of(), "--set", "control.node-timeout=" + timeout);
                    Mobula mobula = Mobula.connect(cluster.options())) {
                for (int round = 0; round < bench.timing().repeats(); round++) round(round, cluster, mobula, results);
            }
        });
    }

    /** Runs one round. The rounds take turns among the nodes, so that none reaches the supervisor's limit of restarts. */
    private void round(int number, LocalCluster cluster, Mobula mobula, Results results)
            throws IOException, InterruptedException {
        List<SupervisorState.Node> workers =
                cluster.nodes().stream().filter(node -> !node.control()).toList();
        SupervisorState.Node victim = workers.get(number % workers.size());
        for (SupervisorState.Node node : cluster.nodes())
            mobula.task().onNode(node.name()).submit(FirstResult.task()).get(); // loads the program's classes there
        Path folder = Files.createTempDirectory("mobula-recoveries");
        var starts = new StartTimes(folder.toString());
        ObjectRef<Integer> task = mobula.task().preferNode(victim.name()).submit(starts.task());
        ActorHandle<StartTimes> actor =
                mobula.actor().preferNode(victim.name()).maxRestarts(1).start(starts.actor());
        starts.await("task", 1);
        starts.await("actor", 1);
        List<Long> pids = processesOf(victim);
        if (!pids.contains(starts.pidOf("task")) || !pids.contains(starts.pidOf("actor")))
            throw new IllegalStateException("The task or the actor is not on " + victim.name());

        long silent = System.nanoTime();
        for (long pid : pids) Signals.send("STOP", pid);
        while (mobula.cluster().nodes().stream().anyMatch(node -> node.name().equals(victim.name())))
            TimeUnit.MILLISECONDS.sleep(1);
        results.add(row("declared dead"), Timing.secondsSince(silent));
        results.add(row("task runs"), (starts.await("task", 2) - silent) / 1e9);
        results.add(row("actor lives"), (starts.await("actor", 2) - silent) / 1e9);

        for (long pid : pids) Signals.send("KILL", pid);
        starts.end();
        task.get();
        actor.stop().get();
        while (mobula.cluster().nodes().size() < NODES) TimeUnit.MILLISECONDS.sleep(50);
        starts.delete();
    }

    /** The ids of the node's process and of the processes of its jobs. */
    private static List<Long> processesOf(SupervisorState.Node node) {
        ProcessHandle process = ProcessHandle.of(node.pid()).orElseThrow();
        return Stream.concat(Stream.of(process), process.descendants())
                .map(ProcessHandle::pid)
                .toList();
    }
}
