package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.TaskBuilder;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.TaskLostException;
import io.mobula.cli.cluster.JvmCommand;
import io.mobula.report.ClusterStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeathsProcessIT {
    private static final Duration LIMIT = LocalCluster.LIMIT;
    private static final Duration DRIVER_GRACE = Duration.ofSeconds(6);

    /** Together with the running tasks, this makes a thousand. */
    private static final int QUEUED = 988;

    private static LocalCluster cluster;

    @TempDir
    private Path dir;

    @BeforeAll
    static void start() throws Exception {
        cluster = LocalCluster.start(
                3, List.of(LocalCluster.WITHOUT_EXECUTORS, "mobula.driver.grace=" + DRIVER_GRACE.toMillis() + " ms"));
    }

    @AfterAll
    static void stop() throws Exception {
        if (cluster != null) cluster.close();
    }

    private static void awaitUseOf(Mobula mobula) throws Exception {
        Until.value(
                "tasks run on all nodes",
                LIMIT,
                () -> {
                    var refs = new ArrayList<ObjectRef<String>>();
                    for (int i = 0; i < 12; i++)
                        refs.add(mobula.submit(() -> {
                            Thread.sleep(20);
                            return io.mobula.api.TaskContext.current().node();
                        }));
                    return new HashSet<>(mobula.getAll(refs));
                },
                Set.of("node-1", "node-2", "node-3")::equals);
    }

    private boolean ranOn(int value, String node) throws Exception {
        return Bodies.count(dir, "run-" + value + "-" + node + "-") > 0;
    }

    @Test
    void aKilledNodeCostsNoResultAndRunsNothingTwiceThatMayRunOnce() throws Exception {
        int incarnation = cluster.incarnation("node-2");
        String folder = dir.toString();
        try (Mobula mobula = cluster.connect()) {
            awaitUseOf(mobula);
            Map<Integer, ObjectRef<Bodies.Ran>> gated = Bodies.fill(mobula, dir);
            TaskBuilder half = mobula.task().cpus(0.5);
            var queued = new ArrayList<ObjectRef<Bodies.Ran>>();
            for (int i = 0; i < QUEUED; i++) {
                int value = 1_000 + i;
                queued.add((i % 2 == 0 ? half : half.maxRetries(0)).submit(() -> Bodies.once(folder, value)));
            }

            cluster.process("node-2").destroyForcibly();
            Bodies.openGate(dir);

            int lost = 0;
            int again = 0;
            for (var entry : gated.entrySet()) {
                int value = entry.getKey();
                boolean wasThere = ranOn(value, "node-2");
                if (value % 2 == 1 && wasThere) {
                    var failure = assertThrows(
                            TaskLostException.class, () -> entry.getValue().get(LIMIT));
                    assertEquals(ErrorCode.TASK_MAY_HAVE_RUN, failure.code());
                    assertTrue(failure.getMessage().contains("it may have run"), failure.getMessage());
                    assertEquals(1, Bodies.runs(dir, value));
                    lost++;
                } else {
                    Bodies.Ran ran = entry.getValue().get(LIMIT);
                    assertEquals(value, ran.value());
                    assertEquals(wasThere ? 2 : 1, ran.attempt(), ran.toString());
                    assertEquals(wasThere ? 2 : 1, Bodies.runs(dir, value));
                    if (wasThere) again++;
                }
            }
            assertEquals(4, lost + again, "a third of the tasks was there");
            for (int i = 0; i < QUEUED; i++)
                assertEquals(1_000 + i, queued.get(i).get(LIMIT).value());
            Map<Integer, Long> runs = Bodies.runs(dir);
            for (int i = 0; i < QUEUED; i++)
                assertEquals(1, runs.get(1_000 + i), "never there, so never twice: " + (1_000 + i));
            cluster.awaitReturn("node-2", incarnation);
            awaitUseOf(mobula);
        }
    }

    @Test
    @Tag("slow")
    void aNodePausedTooLongIsReplacedAndItsLateResultsAreIgnored() throws Exception {
        int incarnation = cluster.incarnation("node-3");
        try (Mobula mobula = cluster.connect()) {
            awaitUseOf(mobula);
            Map<Integer, ObjectRef<Bodies.Ran>> gated = Bodies.fill(mobula, dir);
            ProcessHandle paused = cluster.process("node-3");
            LocalCluster.signal("STOP", paused);
            try {
                Until.holds(
                        "node-3 is declared dead",
                        LIMIT,
                        () -> mobula.cluster().nodes().size() == 2);
                Bodies.openGate(dir);
                int lost = 0;
                for (var entry : gated.entrySet()) {
                    int value = entry.getKey();
                    boolean wasThere = ranOn(value, "node-3");
                    if (value % 2 == 1 && wasThere) {
                        assertThrows(
                                TaskLostException.class, () -> entry.getValue().get(LIMIT));
                        lost++;
                    } else {
                        Bodies.Ran ran = entry.getValue().get(LIMIT);
                        assertEquals(value, ran.value());
                        assertFalse(ran.node().equals("node-3"), "not the one that stands still");
                    }
                }
                assertTrue(lost <= 4);
            } finally {
                LocalCluster.signal("CONT", paused);
            }
            paused.onExit().get(LIMIT.toSeconds(), java.util.concurrent.TimeUnit.SECONDS);
            cluster.awaitReturn("node-3", incarnation);
            awaitUseOf(mobula);
            for (var entry : gated.entrySet()) {
                if (entry.getValue().state() == java.util.concurrent.Future.State.SUCCESS)
                    assertFalse(entry.getValue().get().node().equals("node-3"));
            }
        }
        awaitIdle();
    }

    /** Starts a program with six blocked tasks, which write their files to this folder. */
    private static Process startBlockedDriver(Path folder) throws IOException {
        List<String> command = JvmCommand.small()
                .running(
                        BlockedDriver.class.getName(),
                        List.of(cluster.addresses(), cluster.dir().toString(), folder.toString()));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("driver.log").toFile())
                .start();
    }

    private static void awaitItsTasks(Process driver, Path folder) throws Exception {
        Until.holds("its tasks run", LIMIT, () -> {
            if (!driver.isAlive()) throw new AssertionError(Files.readString(folder.resolve("driver.log")));
            return Bodies.count(folder, "begun-") == 6;
        });
    }

    @Test
    @Tag("slow")
    void killedDriversLeaveNothingBehindAndDisturbNoOtherJob() throws Exception {
        var pids = cluster.state().nodes();
        var drivers = new LinkedHashMap<Path, Process>();
        try (Mobula other = cluster.connect()) {
            String gate = dir.toString();
            ObjectRef<Bodies.Ran> bystander = other.task().cpus(0.5).submit(() -> Bodies.behindGate(gate, 1));
            try {
                for (int i = 0; i < 3; i++) {
                    Path folder = Files.createDirectory(dir.resolve("driver-" + i));
                    drivers.put(folder, startBlockedDriver(folder));
                }
                for (var each : drivers.entrySet()) awaitItsTasks(each.getValue(), each.getKey());
                assertTrue(cluster.status("node-1").nodes().stream()
                                .mapToLong(ClusterStatus.Node::storeUsedBytes)
                                .sum()
                        > 0);
            } finally {
                for (Process driver : drivers.values())
                    driver.destroyForcibly().onExit().join();
            }
            for (Path folder : drivers.keySet())
                Until.holds(
                        "its tasks are interrupted",
                        DRIVER_GRACE.plusSeconds(7),
                        () -> Bodies.count(folder, "interrupted-") == 6);
            Bodies.openGate(dir);
            assertEquals(1, bystander.get(LIMIT).attempt());
        }
        awaitIdle();
        assertEquals(pids, cluster.state().nodes(), "the same processes");
    }

    /**
     * The paused driver keeps its connections open, so only its silence shows the failure. A busy cluster gives it more
     * than its grace.
     */
    @Test
    @Tag("slow")
    void theTasksOfAPausedDriverEndAfterItsGrace() throws Exception {
        Process driver = startBlockedDriver(dir);
        try {
            awaitItsTasks(driver, dir);
            long stopped = System.nanoTime();
            LocalCluster.signal("STOP", driver.toHandle());
            Until.holds("its tasks are interrupted", LIMIT, () -> Bodies.count(dir, "interrupted-") == 6);
            Duration after = Duration.ofNanos(System.nanoTime() - stopped);
            assertTrue(after.compareTo(DRIVER_GRACE.minusSeconds(1)) > 0, "it had its grace: " + after);
        } finally {
            driver.destroyForcibly().onExit().join();
        }
        awaitIdle();
    }

    /** Waits up to ten seconds until no node runs or stores anything. */
    private static void awaitIdle() throws Exception {
        Until.value(
                "the cluster is idle and empty",
                Duration.ofSeconds(10),
                () -> cluster.status("node-1").nodes(),
                nodes -> nodes.stream()
                        .allMatch(node ->
                                node.tasksRunning() == 0 && node.tasksQueued() == 0 && node.storeUsedBytes() == 0));
    }

    @Test
    @Tag("slow")
    void tasksOnOtherNodesOutliveTheControlNode() throws Exception {
        int incarnation = cluster.incarnation("node-1");
        try (Mobula mobula = cluster.connect()) {
            awaitUseOf(mobula);
            Map<Integer, ObjectRef<Bodies.Ran>> gated = Bodies.fill(mobula, dir);
            ProcessHandle control = cluster.process("node-1");
            control.destroyForcibly();
            control.onExit().join();
            Bodies.openGate(dir);
            for (var entry : gated.entrySet()) {
                if (ranOn(entry.getKey(), "node-1")) continue;
                assertEquals(1, entry.getValue().get(LIMIT).attempt());
            }
            cluster.awaitReturn("node-1", incarnation);
            for (var entry : gated.entrySet()) {
                if (!ranOn(entry.getKey(), "node-1")) continue;
                if (entry.getKey() % 2 == 0)
                    assertEquals(2, entry.getValue().get(LIMIT).attempt());
                else
                    assertThrows(TaskLostException.class, () -> entry.getValue().get(LIMIT));
            }
            awaitUseOf(mobula);
        }
        try (Mobula later = cluster.connect()) {
            assertEquals(42, later.submit(() -> 42).get(LIMIT));
        }
    }
}
