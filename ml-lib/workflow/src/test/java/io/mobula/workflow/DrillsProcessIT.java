package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.cli.cluster.ClusterArchive;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cluster.TestCluster;
import io.mobula.discovery.SupervisorState.Node;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kills and stops parts of a cluster under live runs. Each test prints the cost of its fault. */
@Tag("slow")
@Tag("drill")
@Tag("pipeline")
class DrillsProcessIT {
    private static final int NODES = 4;
    private static final int MANY_RUNS = 10_000;
    private static final int THREADS = 200;
    private static final Duration ARRIVAL_LIMIT = Duration.ofMinutes(4);

    private static Path dir;
    private static TestCluster cluster;

    @TempDir
    private Path folder;

    private Drill drill;

    @BeforeAll
    static void startCluster() throws Exception {
        start(Files.createTempDirectory("mobula-drills"));
    }

    private static void start(Path clusterFolder) throws Exception {
        dir = clusterFolder;
        cluster = TestCluster.start(
                dir,
                TestCluster.CLASS_PATH,
                NODES,
                List.of("--control", "3"),
                "mobula.control.node-timeout=" + System.getProperty("tests.node-timeout", "20s"),
                "mobula.driver.grace=4s");
    }

    @AfterAll
    static void stopCluster() throws IOException {
        cluster.close();
    }

    @BeforeEach
    void prepare() {
        drill = new Drill(folder.toString(), NODES);
    }

    /** Starts the runs in a program that ends at once. Returns the time at which all steps run. */
    private long begin() throws Exception {
        try (Mobula mobula = cluster.connect()) {
            drill.start(mobula);
        }
        drill.awaitSteps();
        return System.currentTimeMillis();
    }

    private void finish(String fault, long faultMillis, Set<Long> killed) throws Exception {
        drill.awaitTicks();
        try (Mobula mobula = cluster.connect()) {
            drill.finish(mobula, fault, faultMillis, killed);
        }
    }

    private static Set<Long> processesOf(Node node) {
        return ProcessHandle.of(node.pid())
                .orElseThrow()
                .descendants()
                .map(ProcessHandle::pid)
                .collect(Collectors.toSet());
    }

    private Node nodeOfDecider() {
        return cluster.nodes().stream()
                .filter(node -> processesOf(node).contains(drill.decider()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the processes that were killed with the nodes. */
    private static Set<Long> kill(List<Node> nodes) throws IOException {
        var killed = new HashSet<Long>();
        nodes.forEach(node -> killed.addAll(processesOf(node)));
        for (Node node : nodes) cluster.kill(node.name());
        return killed;
    }

    @Test
    void theDeathOfTheProgramCostsNothing() throws Exception {
        cluster.connect().close();
        Process program = Programs.start(Drill.class, cluster.options(), drill.folder(), Integer.toString(NODES));
        try {
            drill.awaitSteps();
        } finally {
            program.destroyForcibly().waitFor();
        }
        long killedMillis = System.currentTimeMillis();
        for (int i = 0; i < 6; i++) drill.awaitTicks(); // longer than driver.grace
        finish("program killed", killedMillis, Set.of());
    }

    @Test
    void stepsOfOtherProcessesSurviveTheProcessOfTheDecider() throws Exception {
        long faultMillis = begin();
        long decider = drill.decider();
        ProcessHandle.of(decider).orElseThrow().destroyForcibly();
        finish("process of the decider killed", faultMillis, Set.of(decider));
    }

    @Test
    void stepsOfOtherNodesSurviveTheNodeOfTheDecider() throws Exception {
        long faultMillis = begin();
        finish("node of the decider killed", faultMillis, kill(List.of(nodeOfDecider())));
    }

    @Test
    void theStepOfAKilledWorkerRunsAgain() throws Exception {
        long faultMillis = begin();
        Node decider = nodeOfDecider();
        Node worker = cluster.nodes().reversed().stream()
                .filter(node -> !node.equals(decider))
                .findFirst()
                .orElseThrow();
        finish("worker killed", faultMillis, kill(List.of(worker)));
    }

    @Test
    void theStepOfAWorkerSurvivesAllControlNodes() throws Exception {
        long faultMillis = begin();
        finish(
                "all control nodes killed",
                faultMillis,
                kill(cluster.nodes().stream().filter(Node::control).toList()));
    }

    @Test
    void runsContinueAfterEverythingWasKilled() throws Exception {
        begin();
        Set<Long> killed = drill.hosts();
        cluster.killAll();
        long faultMillis = System.currentTimeMillis();
        start(dir);
        finish("everything killed", faultMillis, killed);
    }

    @Test
    void aDrainMovesTheDeciderAndLetsStepsFinish() throws Exception {
        long faultMillis = begin();
        long decider = drill.decider();
        String node = nodeOfDecider().name();
        var drain = new FutureTask<>(() -> {
            cluster.restart(node);
            return node;
        });
        Thread.startVirtualThread(drain);
        Trace.until(() -> drill.decider() != decider);
        drill.awaitTicks();
        drill.releaseLongSteps();
        drain.get();
        finish("node of the decider drained", faultMillis, Set.of());
    }

    @Test
    void aRollingRestartRepeatsNoStep() throws Exception {
        long faultMillis = begin();
        drill.releaseLongSteps();
        TestCluster.command(dir, "cluster", "restart", "--rolling", "--deadline", "50s");
        finish("rolling restart", faultMillis, Set.of());
    }

    @Test
    void runsContinueFromABackup() throws Exception {
        begin();
        Set<Long> stopped = drill.hosts();
        Path backup = folder.resolve("backup.zip");
        ClusterArchive.backup(new ClusterFolder(cluster.stop()), backup);
        cluster.close();
        ClusterArchive.restore(backup, new ClusterFolder(dir));
        long faultMillis = System.currentTimeMillis();
        start(dir);
        finish("backup restored", faultMillis, stopped);
    }

    @Test
    @Timeout(600)
    void tenThousandRunsContinueAfterEverythingWasKilled() throws Exception {
        String arrivals = folder.resolve("arrivals").toString();
        Workflow<Integer, Integer> workflow = Drill.waiting(arrivals);
        List<String> ids;
        try (Mobula mobula = cluster.connect()) {
            ids = inThreads(i -> Workflows.on(mobula).start(workflow, i).id());
        }
        Trace.until(ARRIVAL_LIMIT, () -> new File(arrivals).length() >= MANY_RUNS);
        cluster.killAll();
        Files.delete(Path.of(arrivals));
        long startMillis = System.currentTimeMillis();
        start(dir);
        long upMillis = System.currentTimeMillis();
        Trace.until(ARRIVAL_LIMIT, () -> new File(arrivals).length() >= MANY_RUNS);
        System.out.printf(
                Locale.ROOT,
                "Drill, everything killed with %,d runs: the nodes are up after %.1f s, all runs wait again after %.1f s%n",
                MANY_RUNS,
                (upMillis - startMillis) / 1e3,
                (System.currentTimeMillis() - startMillis) / 1e3);
        try (Mobula mobula = cluster.connect()) {
            List<Integer> results = inThreads(i -> {
                Run<Integer> run =
                        Workflows.on(mobula).find(workflow, ids.get(i)).orElseThrow();
                run.send(Drill.GO, 1);
                return run.result();
            });
            assertEquals(IntStream.range(0, MANY_RUNS).mapToObj(i -> 2 * i + 1).toList(), results);
        }
    }

    private static <T> List<T> inThreads(IntFunction<T> action) throws InterruptedException {
        try (var threads =
                Executors.newFixedThreadPool(THREADS, Thread.ofVirtual().factory())) {
            List<Callable<T>> calls = IntStream.range(0, MANY_RUNS)
                    .<Callable<T>>mapToObj(i -> () -> action.apply(i))
                    .toList();
            return threads.invokeAll(calls).stream().map(Future::resultNow).toList();
        }
    }
}
