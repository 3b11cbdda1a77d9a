package io.mobula.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.Cluster;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.TaskContext;
import io.mobula.api.spi.RunStorage;
import io.mobula.cluster.TestCluster;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.record.RecordJournal;
import io.mobula.tune.Sweeps.Config;
import io.mobula.tune.Sweeps.Epoch;
import io.mobula.workflow.Trace;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Detached sweeps on two nodes with two CPUs each, whose processes are killed. */
@Tag("slow")
class SweepTakeoverProcessIT {
    private static final Tuner<Config, Epoch> TUNER = Sweeps.tuner().trials(4).detached();

    private static TestCluster cluster;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.start(2);
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    /** Waits for the word "go" after its first report. It has no checkpoints, so a new task begins again. */
    private static Trainable<Config, Epoch> training(Trace trace, ObjectRef<int[]> data) {
        return (_, trial) -> {
            trace.note("start " + trial.id());
            trace.note(trial.id() + " on " + TaskContext.current().node());
            trial.report(new Epoch(0, 0));
            trace.hold("held");
            for (int epoch = 1; epoch < 3; epoch++) trial.report(new Epoch(epoch, data.get().length));
        };
    }

    /** Returns the node of the sweep's step, once all four trials wait. */
    private static String steeringNode(Mobula mobula, String run, Trace trace) throws InterruptedException {
        var store = new RunStore(RecordJournal.of(RunStorage.of(mobula)));
        var nodes = new ArrayList<String>();
        Trace.until(() -> trace.count("held") == 4);
        Trace.until(() -> {
            store.events(run, 0, event -> {
                if (event instanceof RunEvent.Running running) nodes.add(running.node());
            });
            return !nodes.isEmpty();
        });
        return nodes.getLast();
    }

    private static List<String> trialsOn(String node, Trace trace) {
        return trace.words().stream()
                .filter(word -> word.endsWith(" on " + node))
                .map(word -> word.substring(0, word.indexOf(' ')))
                .toList();
    }

    private static void assertOnlyTheseStartedAgain(List<String> killed, Results<Config, Epoch> results, Trace trace) {
        assertEquals(2, killed.size(), trace.words()::toString);
        for (Result<Config, Epoch> trial : results.all()) {
            assertEquals(TrialStatus.COMPLETED, trial.status(), trial::toString);
            assertEquals(List.of(new Epoch(0, 0), new Epoch(1, 400_000), new Epoch(2, 400_000)), trial.reports());
            assertEquals(killed.contains(trial.id()) ? 2 : 1, trace.count("start " + trial.id()), trial::toString);
        }
    }

    @Test
    @Tag("drill")
    void trialsOnOtherNodesGoOnWhenTheSteeringProcessIsKilled() throws Exception {
        Trace trace = Trace.in(folder);
        try (Mobula mobula = cluster.connect()) {
            var sweep = TUNER.start(mobula, "steered", training(trace, mobula.put(new int[400_000])));
            String node = steeringNode(mobula, "sweep.steered-1", trace);
            List<String> killed = trialsOn(node, trace);

            cluster.killExecutors(node);
            trace.note("go"); // the other trials report while no process steers

            Results<Config, Epoch> results = sweep.results();
            assertOnlyTheseStartedAgain(killed, results, trace);
            assertEquals(
                    List.of(1, 1, 1, 1),
                    results.all().stream().map(Result::attempts).toList());
            assertEquals(List.of(), new RunData(RunStorage.of(mobula), "sweep.steered-1").slots("host/"));
        }
    }

    @Test
    void theTrialsOfAKilledHostAreLostAndStartAgain() throws Exception {
        Trace trace = Trace.in(folder);
        try (Mobula mobula = cluster.connect()) {
            var sweep = TUNER.start(mobula, "hosted", training(trace, mobula.put(new int[400_000])));
            String steering = steeringNode(mobula, "sweep.hosted-1", trace);
            String other = mobula.cluster().nodes().stream()
                    .map(Cluster.Node::name)
                    .filter(node -> !node.equals(steering))
                    .findFirst()
                    .orElseThrow();
            List<String> killed = trialsOn(other, trace);

            cluster.killExecutors(other);
            Trace.until(() -> trace.count("held") == 6);
            trace.note("go");

            Results<Config, Epoch> results = sweep.results();
            assertOnlyTheseStartedAgain(killed, results, trace);
            for (var trial : results.all()) assertEquals(killed.contains(trial.id()) ? 2 : 1, trial.attempts());
        }
    }

    @Test
    void hostsEndWithARunThatIsKilledWhileNoProcessSteersIt() throws Exception {
        Trace trace = Trace.in(folder);
        try (Mobula mobula = cluster.connect()) {
            TUNER.start(mobula, "left", training(trace, mobula.put(new int[1])));
            String node = steeringNode(mobula, "sweep.left-1", trace);
            List<String> hosts = new RunData(RunStorage.of(mobula), "sweep.left-1").slots("host/");
            assertEquals(2, hosts.size());

            cluster.killExecutors(node);
            Workflows.on(mobula).find("sweep.left-1").orElseThrow().kill();

            Trace.until(() -> hosts.stream()
                    .allMatch(host -> mobula.find(TrialHost.class, host).isEmpty()));
            // All CPUs are free again.
            assertEquals(4, Sweeps.reports(TUNER.fit(mobula, "next", (_, trial) -> {
                trace.note("next");
                Trace.until(() -> trace.count("next") == 4);
                trial.report(new Epoch(0, 0));
            })));
        }
    }

    @Test
    void theExceptionOfATrialReachesTheSweep() throws Exception {
        try (Mobula mobula = cluster.connect()) {
            var tuner = TUNER.retry(Retry.times(1).on(IOException.class));
            var sweep = tuner.start(mobula, "broken", (_, _) -> {
                throw new IOException("the share is not mounted");
            });
            assertThrows(SweepException.class, sweep::results);
            for (var trial : sweep.soFar())
                assertEquals(
                        List.of(TrialStatus.FAILED, 2, "java.io.IOException: the share is not mounted"),
                        List.of(trial.status(), trial.attempts(), trial.cause()));
        }
    }

    @Test
    void aTrialThatHasForgottenItsStateRunsFromItsStartOnItsHost() throws Exception {
        var tuner = Sweeps.tuner().trials(4).scheduler(Scheduler.asha(4, 1, 2));
        try (Mobula mobula = cluster.connect()) {
            assertEquals(
                    Sweeps.outcome(tuner.fit(mobula, "reading", Sweeps.learning(4))),
                    Sweeps.outcome(tuner.detached().fit(mobula, "forgetful", Sweeps.forgetful(4))));
        }
    }
}
