package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.cluster.ProcessSignals;
import io.mobula.cluster.TestCluster;
import io.mobula.run.cli.TextTerminal;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.record.RecordJournal;
import io.mobula.train.Trainer;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.tune.Choice;
import io.mobula.tune.Display;
import io.mobula.tune.Search;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Tuner;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Sweeps and training runs on a cluster, whose programs are killed or stopped. */
@Tag("slow")
@EnabledOnOs({OS.LINUX, OS.MAC})
@Timeout(300)
@Tag("pipeline")
class LostRunsProcessIT {
    record Point(@Choice({1, 2}) int x) {}

    private static final Tuner<Point, Point> TUNER = Tuner.over(SearchSpace.of(Point.class))
            .maximize(Point::x)
            .search(Search.grid())
            .concurrency(1)
            .resources(Resources.cpus(0.1))
            .display(Display.NONE);

    private static final Workflow<Void, String> FOLLOWER =
            Workflow.durable("follower", (w, _) -> w.cause().run());

    private static final List<Process> PROGRAMS = new ArrayList<>();
    private static TestCluster cluster;
    private static Mobula mobula;

    /** Starts a plain sweep, a saved sweep and a plain training run, which never end. Their names begin with the argument. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws InterruptedException {
            Mobula own = Mobula.connect();
            for (boolean saves : List.of(false, true)) {
                String name = arguments[0] + (saves ? "-saved" : "");
                var _ = (saves ? TUNER.resume() : TUNER).start(own, name, (point, trial) -> {
                    trial.report(point);
                    if (point.x() == 2) new CountDownLatch(1).await();
                });
            }
            try {
                Trainer.workers(1)
                        .resources(Resources.cpus(0.1))
                        .display(Trainer.Display.NONE)
                        .fit(own, arguments[0], worker -> {
                            worker.report(new Point(7), "model");
                            new CountDownLatch(1).await();
                            return 0;
                        });
            } finally {
                new CountDownLatch(1).await();
            }
        }
    }

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.start(1, "mobula.driver.grace=6s");
        mobula = cluster.connect();
    }

    @AfterAll
    static void stop() throws IOException {
        PROGRAMS.forEach(Process::destroyForcibly);
        try (TestCluster _ = cluster) {
            if (mobula != null) mobula.close();
        }
    }

    /** Returns when the runs of the program have recorded their first results. */
    private static Process program(String name) throws Exception {
        var command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName(),
                name);
        command.environment().keySet().removeIf(variable -> variable.startsWith("MOBULA_"));
        command.environment()
                .put("MOBULA_DIR", cluster.options().directory().orElseThrow().toString());
        cluster.options().address().ifPresent(address -> command.environment().put("MOBULA_ADDRESS", address));
        Process program = command.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        PROGRAMS.add(program);
        for (String workflow : List.of("sweep." + name, "sweep." + name + "-saved", "train." + name))
            Trace.until(() -> !feed(workflow).isEmpty()
                    && runs("logs", id(workflow)).matches("(?s).*(\\(trial-00\\) completed|reached step 1).*"));
        return program;
    }

    private static List<RunFeed.Event> feed(String workflow) {
        return new RunFeed(RecordJournal.of(RunStorage.of(mobula)))
                .after(Journal.ABSENT, Optional.of(workflow))
                .events();
    }

    private static String id(String workflow) {
        return feed(workflow).getFirst().run().id();
    }

    private static List<State> ends(String workflow) {
        return feed(workflow).stream()
                .filter(RunFeed.Event::isEnd)
                .map(event -> event.run().state())
                .toList();
    }

    private static void assertEnds(String workflow, State... expected) throws InterruptedException {
        Trace.until(() -> ends(workflow).size() >= expected.length);
        assertEquals(List.of(expected), ends(workflow));
    }

    private static String runs(String... arguments) {
        var text = new StringWriter();
        var terminal = new TextTerminal(new PrintWriter(text), new PrintWriter(text), mobula);
        assertEquals(0, new RunsCommand().run(List.of(arguments), terminal));
        return text.toString();
    }

    private static void assertContains(String text, String... parts) {
        for (String part : parts) assertTrue(text.contains(part), text);
    }

    @Test
    @Tag("drill")
    void eachRunOfAKilledProgramHasOneEndWhichFiresItsTrigger() throws Exception {
        Triggers.on(mobula).set(Trigger.after("lost", "sweep.killed", RunStatus.State.FAILED), FOLLOWER);
        Process program = program("killed");
        assertContains(runs(), id("sweep.killed") + "||running|", id("train.killed") + "||running|");
        String holder = feed("sweep.killed").getFirst().run().program();
        String process = holder.substring(holder.indexOf('@') + 1);
        RunStorage storage = RunStorage.of(mobula);
        program.destroyForcibly().waitFor();
        while (!storage.hasEnded(process)) storage.whenEnded(process).get();
        for (String workflow : List.of("sweep.killed", "sweep.killed-saved", "train.killed"))
            assertEnds(workflow, State.FAILED);
        Workflows workflows = Workflows.on(mobula);
        Trace.until(() -> workflows.find("follower-1").isPresent());
        assertEquals(
                id("sweep.killed"), workflows.find("follower-1").orElseThrow().result());

        assertContains(runs("--all"), id("train.killed") + "||failed|", "sweep.killed-saved-1||paused|");
        assertContains(
                runs("show", id("sweep.killed")), "failed after", "its program is gone", "1 of 2 trials have ended");
        assertContains(runs("logs", id("sweep.killed")), "(trial-00) completed", "its program is gone");
        var results =
                TUNER.ifChanged(IfChanged.KEEP).fit(mobula, "killed-saved", (point, trial) -> trial.report(point));
        assertEquals(2, results.best().config().x());
        assertEnds("sweep.killed-saved", State.FAILED, State.SUCCEEDED);
    }

    @Test
    void aStoppedProgramKeepsItsRunsWhichCanBeCancelled() throws Exception {
        Triggers.on(mobula).set(Trigger.after("slow", "sweep.slow", RunStatus.State.FAILED), FOLLOWER);
        Process program = program("slow");
        ProcessSignals.send("STOP", program);
        Thread.sleep(2_500); // within driver.grace, after which the cluster ends the job
        assertContains(runs(), id("sweep.slow") + "||running|", "sweep.slow-saved-1||running|");
        ProcessSignals.send("CONT", program);
        for (String workflow : List.of("sweep.slow", "train.slow")) {
            runs("cancel", id(workflow));
            assertEnds(workflow, State.CANCELLED);
        }
        program.destroyForcibly().waitFor();
    }

    @Test
    void aSessionThatConnectsLaterKnowsOfTheDeath() throws Exception {
        program("early").destroyForcibly().waitFor();
        Run<?> run = Workflows.on(mobula).find(id("sweep.early")).orElseThrow();
        Trace.until(() -> run.status().state() == RunStatus.State.FAILED);
        try (Mobula later = cluster.connect()) {
            Triggers.on(later).set(Trigger.after("late", "sweep.early", RunStatus.State.CANCELLED), FOLLOWER);
            assertEquals(List.of(State.FAILED), ends("sweep.early"));
        }
    }
}
