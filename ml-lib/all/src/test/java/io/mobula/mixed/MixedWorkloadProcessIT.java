package io.mobula.mixed;

import static io.mobula.mixed.Workload.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.cluster.Until;
import io.mobula.mixed.FaultyBank.Language;
import io.mobula.workflow.Trace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs all workloads side by side on one cluster. In each {@link Round}, the test waits until all work stands at its
 * {@link Gate}, kills processes, opens the gates, and waits for the results. So each kill hits work in progress, however
 * slow the machine is.
 */
@Isolated
class MixedWorkloadProcessIT {
    private final List<Workload> workloads = new ArrayList<>();
    private final Set<Gate> lostAnExecutor = new HashSet<>();

    @TempDir
    private Path folder;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void allResultsAreRightThroughKilledWorkersExecutorsNodesAndALeader() throws Exception {
        try (var cluster = new FaultyCluster();
                Mobula mobula = cluster.connect();
                var python = new PythonWorkload(cluster.dir(), folder);
                var serving = new ServingWorkload(mobula, folder)) {
            workloads.addAll(List.of(
                    new TaskWorkload(mobula, folder),
                    new ActorWorkload(mobula, folder),
                    new KeyWorkload(mobula, folder),
                    SweepWorkload.plain(mobula, folder),
                    SweepWorkload.saved(mobula, folder),
                    new TrainingWorkload(mobula, folder),
                    new WorkflowWorkload(mobula, folder),
                    python,
                    serving));
            for (Round round : Round.ALL) play(round, cluster, python);
            for (Workload workload : workloads) workload.check();
            assertEquals(Set.copyOf(gates()), lostAnExecutor, "the work that was hit");
            FaultyBank.drawFaults(
                    cluster,
                    mobula,
                    folder,
                    Map.of(
                            Language.JAVA, List.of(Fault.THROWS, Fault.HANGS, Fault.BAD_VERSION),
                            Language.PYTHON, List.of(Fault.EXITS, Fault.LEAKS, Fault.FAILS_IN_CONSTRUCTOR)));
        }
    }

    private void play(Round round, FaultyCluster cluster, PythonWorkload python) throws Exception {
        long beginNanos = System.nanoTime();
        for (Workload workload : workloads) workload.begin(round);
        for (Gate gate : gates()) awaitArrivals(gate, round);

        Set<Long> victims = round == Round.PYTHON_WORKERS
                ? python.workers(round)
                : round.victim().map(cluster::processesOf).orElse(Set.of());
        List<Gate> hit = gates().stream()
                .filter(gate -> !Collections.disjoint(gate.processes(round).values(), victims))
                .toList();
        if (round.victim().isPresent()) lostAnExecutor.addAll(hit);
        log(beginNanos, "killing " + round + " under " + hit);

        try (var _ = cluster.kill(round, victims)) {
            for (long pid : victims) Until.holds(pid + " ends", LIMIT, () -> !Trace.isRunning(Long.toString(pid)));
            for (Gate gate : gates()) gate.open(round);
            for (Workload workload : workloads) workload.finish(round, victims);
        }
        log(beginNanos, "all work has continued");
    }

    private void awaitArrivals(Gate gate, Round round) throws Exception {
        Until.holds("all " + gate + " arrive in round " + round, LIMIT, () -> {
            for (Workload workload : workloads) workload.throwIfFailed();
            return gate.processes(round).size() >= gate.members();
        });
    }

    private List<Gate> gates() {
        return workloads.stream().flatMap(workload -> workload.gates().stream()).toList();
    }

    private static void log(long beginNanos, String event) {
        System.out.println(
                Duration.ofNanos(System.nanoTime() - beginNanos).toSeconds() + " s into the round: " + event);
    }
}
