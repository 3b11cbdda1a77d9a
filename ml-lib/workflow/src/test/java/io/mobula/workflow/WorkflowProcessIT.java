package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.Cluster;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.cluster.SharedTestCluster;
import io.mobula.cluster.TestCluster;
import io.mobula.run.cli.TextTerminal;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.workflow.StepStatus.State;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Workflows on a cluster of processes, some of which are killed. */
@Tag("pipeline")
@ExtendWith(SharedTestCluster.class)
class WorkflowProcessIT extends WorkflowContract {
    private static TestCluster cluster;
    private static Mobula mobula;

    @BeforeAll
    static void start(TestCluster shared) throws Exception {
        cluster = shared;
        mobula = cluster.connect();
    }

    @AfterAll
    static void stop() {
        mobula.close();
    }

    @Override
    Mobula mobula() {
        return mobula;
    }

    @Test
    void aStepOnAnotherNodeSurvivesItsProgramAndItsDecider() throws Exception {
        Trace trace = Trace.in(folder);
        Workflow<Void, List<Integer>> workflow = Workflow.durable("survive", (w, _) -> {
            trace.note(Long.toString(ProcessHandle.current().pid()));
            return w.map("each", List.of(1, 2))
                    .cpus(2)
                    .each(_ -> w.task("hold", () -> {
                        trace.hold("hold");
                        // An actor of a step can submit tasks although the program has ended.
                        int attempt = StepContext.current().attempt();
                        ActorHandle<Object> actor = Mobula.current().start(Object::new);
                        return actor.call(_ -> Mobula.current()
                                        .task()
                                        .cpus(0)
                                        .submit(() -> attempt)
                                        .get())
                                .get();
                    }));
        });
        String id = Workflows.on(mobula).start(workflow, null).id();
        mobula.close();
        try {
            Trace.until(() -> trace.count("hold") == 2);
            ProcessHandle.of(Long.parseLong(trace.words().getFirst()))
                    .orElseThrow()
                    .destroyForcibly();
        } finally {
            mobula = cluster.connect();
        }
        Trace.until(() -> trace.count("hold") == 3);
        trace.note("go");
        List<Integer> attempts =
                Workflows.on(mobula).find(workflow, id).orElseThrow().result();
        assertEquals(Set.of(1, 2), Set.copyOf(attempts));
    }

    @Test
    void savedValuesOfTheFirstReleasesAreRead() {
        var values = new Values(RunStorage.of(mobula), getClass().getClassLoader());
        Value list = values.save(new byte[] {1, 1, 0, 0, 0}, "a list");
        assertEquals(List.of(Value.NOTHING), values.items(list));

        Value cause = values.save(new byte[] {1, 4, 'N', 'O', 'N', 'E', 0, 0, 0}, "a cause");
        assertEquals(StoredCause.NONE, StoredCause.load(cause, values));

        var fingerprint = new StoredFingerprint(List.of(new StoredFingerprint.Fact("a", "kind", false, "task")));
        Value saved = values.save("a\tkind\tgraph\ttask", "a fingerprint");
        assertEquals(fingerprint, StoredFingerprint.load(saved, values));
    }

    private static String runs(int exitCode, String... arguments) {
        var text = new StringWriter();
        var terminal = new TextTerminal(new PrintWriter(text), new PrintWriter(text), mobula);
        assertEquals(exitCode, new RunsCommand().run(List.of(arguments), terminal), text::toString);
        return text.toString();
    }

    private static Workflow<Void, String> order(Trace trace, String before, String after) {
        return Workflow.durable(
                "upgraded",
                Void.class,
                (w, _) -> w.task("before", () -> before + trace.note(before))
                        + w.signal(Signal.of("go", String.class))
                        + w.task("after", () -> after + trace.note(after)));
    }

    @Test
    void runsUpgradeMovesAWaitingRunToRegisteredCodeThatFits() throws Exception {
        Trace trace = Trace.in(folder);
        Workflows workflows = Workflows.on(mobula);
        Run<String> run = workflows.start(order(trace, "a", "bug"), null);
        Trace.awaitStep(run, "go", State.WAITING);

        workflows.register(order(trace, "b", "fix"));
        assertTrue(runs(1, "upgrade", run.id(), "--dry-run").contains("differs at before"));
        WorkflowException refusal = assertThrows(WorkflowException.class, () -> runs(1, "upgrade", run.id()));
        assertEquals(WorkflowException.Code.STEP_CODE_CHANGED, refusal.code());

        workflows.register(order(trace, "a", "fix"));
        assertTrue(runs(0, "upgrade", run.id()).contains("continues with the new code"));
        run.send(Signal.of("go", String.class), " and ");
        assertEquals("a1 and fix1", run.result());
        assertEquals(List.of("a", "fix"), trace.words());
    }

    @Test
    @Tag("slow")
    void aRunContinuesWhenAllNodesWereKilled() throws Exception {
        Trace trace = Trace.in(folder);
        Workflow<Void, Long> workflow = Workflow.define("everything", (w, _) -> {
            var large = w.task("large", () -> new byte[1_000_000 * (int) trace.note("large")]);
            return w.task("hold", () -> trace.hold("hold") + large.get().length);
        });
        Run<Long> run = Workflows.on(mobula).start(workflow, null);
        Trace.awaitStep(run, "hold", State.RUNNING);
        trace.await("hold");
        List<Cluster.Node> nodes = mobula.cluster().nodes();
        mobula.close();
        for (Cluster.Node node : nodes) cluster.kill(node.name());
        Trace.until(() -> trace.count("hold") == 2);
        trace.note("go");
        mobula = cluster.connect();
        assertEquals(
                1_000_002,
                Workflows.on(mobula).find(workflow, run.id()).orElseThrow().result());
    }
}
