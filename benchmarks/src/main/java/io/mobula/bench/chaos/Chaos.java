package io.mobula.bench.chaos;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.bench.LocalCluster;
import io.mobula.control.MessageLoss;
import io.mobula.core.directory.DirectoryView;
import io.mobula.discovery.SupervisorState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.ParameterException;

/**
 * Runs a cluster under load and faults. Then checks that every acknowledged report was counted once, that all resources are free, and that no objects, actors, threads, file descriptors or heap have leaked.
 *
 * <p>The load first runs without faults. The resource use of the idle processes after that is the baseline for the end.
 */
public final class Chaos {
    private static final int CPUS = 2;
    private static final Duration BASELINE_LOAD = Duration.ofSeconds(30);
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);
    /** Wait for idle threads of nodes to end, which they do after 10 s. */
    private static final Duration IDLE_THREADS_END = Duration.ofSeconds(12);

    private static final double HEAP_GROWTH = 1.1;
    private static final int ACTORS_AT_ONCE = 500;
    private static final int THREAD_SLACK = 16;
    private static final int DESCRIPTOR_SLACK = 24;

    private final LocalCluster cluster;
    private final IdleCheck idleCheck;
    private final Violations violations = new Violations();
    private final long begunNanos = System.nanoTime();

    private Chaos(LocalCluster cluster) {
        this.cluster = cluster;
        this.idleCheck = new IdleCheck(cluster);
    }

    public static void main(String[] arguments) throws Exception {
        ChaosOptions settings;
        try {
            settings = ChaosOptions.parse(arguments);
        } catch (ParameterException | IllegalArgumentException wrong) {
            System.err.println(wrong.getMessage() + "\nTry 'mobula bench --help'.");
            System.exit(2);
            return;
        }
        var found = new ArrayList<String>();
        Path folder;
        var environment = Map.of(MessageLoss.VARIABLE, Double.toString(settings.losses() / 100.0));
        try (var cluster = LocalCluster.start(settings.nodes(), CPUS, environment)) {
            folder = cluster.folder();
            found.addAll(new Chaos(cluster).run(settings));
        }
        found.addAll(LeakFinder.processes(folder));
        found.addAll(LeakFinder.arenas());
        found.forEach(violation -> System.out.println("  FOUND " + violation));
        System.out.println(found.isEmpty() ? "Nothing was lost, doubled or left behind." : "The cluster failed.");
        System.exit(found.isEmpty() ? 0 : 1);
    }

    private List<String> run(ChaosOptions settings) throws Exception {
        Map<String, ResourceUse> before;
        Set<String> files;
        try (Mobula mobula = Mobula.connect(cluster.options())) {
            fillTombstones(mobula);
            load(mobula, () -> TimeUnit.NANOSECONDS.sleep(BASELINE_LOAD.toNanos()));
            before = awaitIdle(1);
            files = LeakFinder.files(cluster.folder());
            log("idle after " + BASELINE_LOAD.toSeconds() + " s of load without faults: " + before);
            var faults = new FaultInjector(cluster, settings.seed(), this::log);
            load(mobula, () -> faults.run(settings.time()));
            log(faults.kills() + " kills, " + faults.pauses() + " pauses");
            Map<String, ResourceUse> after = awaitIdle(1);
            log("idle again: " + after);
            before.forEach((node, then) -> {
                ResourceUse now = after.get(node);
                if (now == null) violations.add(node + " has not come back");
                else compare(node, then, now);
                if (now != null) log(node + " grew most in " + now.grownSince(then));
            });
        }
        awaitIdle(0);
        Set<String> left = LeakFinder.files(cluster.folder());
        log(files.size() + " files of the nodes before the faults, " + left.size() + " at the end");
        left.removeAll(files);
        left.forEach(file -> violations.add("left behind: " + file));
        return violations.list();
    }

    /** Fills the bounded list of dead actors that every process keeps, so that its growth does not look like a leak later. */
    private void fillTombstones(Mobula mobula) {
        for (int ended = 0; ended < DirectoryView.TOMBSTONES; ended += ACTORS_AT_ONCE) {
            var ends = new ArrayList<ObjectRef<Void>>();
            for (int i = 0; i < ACTORS_AT_ONCE; i++)
                ends.add(mobula.actor().cpus(0).start(Object::new).stop());
            ends.forEach(ObjectRef::get);
        }
        log(DirectoryView.TOMBSTONES + " actors were started and stopped");
    }

    /** An action that runs during the load. The load ends when it returns. */
    private interface DuringLoad {
        void run() throws Exception;
    }

    private void load(Mobula mobula, DuringLoad duringLoad) throws Exception {
        List<Load> loads = List.of(
                new TaskLoad(mobula),
                new NestedLoad(mobula),
                new ObjectLoad(mobula),
                new ActorLoad(mobula),
                new ReportLoad(mobula));
        var keepRunning = new AtomicBoolean(true);
        var ends = new ArrayList<CompletableFuture<Void>>();
        for (Load load : loads) ends.add(start(load, keepRunning));
        duringLoad.run();
        keepRunning.set(false);
        long limit = System.nanoTime() + 2 * IDLE_TIMEOUT.toNanos();
        for (int i = 0; i < loads.size(); i++) {
            try {
                ends.get(i).get(Math.max(0, limit - System.nanoTime()), TimeUnit.NANOSECONDS);
            } catch (TimeoutException stuck) {
                violations.add("does not end: " + loads.get(i).describeWait() + "; threads in " + dumpThreads());
            }
        }
        for (Load load : loads) {
            load.violations().forEach(violations::add);
            log(load.done() + " " + load.name());
            if (violations.list().isEmpty()) load.end();
        }
    }

    /** Writes a thread dump of each node, and returns their folder. */
    private Path dumpThreads() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("mobula-chaos-threads");
        for (SupervisorState.Node node : cluster.nodes())
            Files.writeString(folder.resolve(node.name() + ".txt"), ResourceUse.threads(node.pid()));
        return folder;
    }

    private static CompletableFuture<Void> start(Load load, AtomicBoolean keepRunning) {
        var end = new CompletableFuture<Void>();
        Thread.ofPlatform().daemon().name("load-" + load.name()).start(() -> {
            try {
                load.run(keepRunning::get);
                end.complete(null);
            } catch (RuntimeException | Error failure) {
                end.completeExceptionally(failure);
            }
        });
        return end;
    }

    /** Waits until the cluster is idle, and returns the resource use of the nodes and the driver. Work that remains after the time limit is a violation. */
    private Map<String, ResourceUse> awaitIdle(int drivers) throws IOException, InterruptedException {
        long end = System.nanoTime() + IDLE_TIMEOUT.toNanos();
        List<String> problems = idleCheck.problems(drivers);
        while (!problems.isEmpty() && System.nanoTime() < end) {
            System.gc(); // frees the objects of unreachable refs
            TimeUnit.MILLISECONDS.sleep(500);
            problems = idleCheck.problems(drivers);
        }
        problems.forEach(left -> violations.add("left behind: " + left));
        TimeUnit.NANOSECONDS.sleep(IDLE_THREADS_END.toNanos());
        var usage = new LinkedHashMap<String, ResourceUse>();
        for (SupervisorState.Node node : cluster.nodes()) usage.put(node.name(), ResourceUse.of(node.pid()));
        usage.put("driver", ResourceUse.of(ProcessHandle.current().pid()));
        return usage;
    }

    private void compare(String process, ResourceUse before, ResourceUse after) {
        if (after.threads() > before.threads() + THREAD_SLACK)
            violations.add(process + " has " + after.threads() + " threads, " + before.threads() + " before");
        if (after.descriptors() > before.descriptors() + DESCRIPTOR_SLACK)
            violations.add(
                    process + " has " + after.descriptors() + " descriptors, " + before.descriptors() + " before");
        if (after.heapBytes() > before.heapBytes() * HEAP_GROWTH)
            violations.add(process + " has " + after + ", before it had " + before + "; grown most: "
                    + after.grownSince(before));
    }

    private void log(String text) {
        System.out.printf("%7.1f s  %s%n", (System.nanoTime() - begunNanos) / 1e9, text);
    }
}
