package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.BodyCode;
import io.mobula.run.RunClient;
import io.mobula.run.core.AttemptId;
import io.mobula.run.exec.RunHooks;
import io.mobula.run.host.StepBody;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.Values;
import io.mobula.run.view.JsonSignal;
import io.mobula.serve.Adder.Point;
import io.mobula.serve.monitor.RolloutDetails;
import io.mobula.serve.monitor.ServeMonitor;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.RunStatus.State;
import io.mobula.workflow.StepStatus;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rollouts as runs, on an embedded node. Version 1 serves at the start of each test. */
@Timeout(120)
class RolloutRunTest extends ServeFixture {
    @Override
    Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(directory));
    }

    @BeforeEach
    void deployFirstVersion() {
        adding(Adder::add).deploy(() -> new Adder(1));
    }

    private Deployment<Adder> adding(Route<Adder, Point, Adder.Sum> route) {
        return serve.deployment("adder", Adder.class).post("/add", Point.class, route);
    }

    private Run<?> run(int number) throws Exception {
        String id = "rollout.adder-" + number;
        until(() -> Workflows.on(mobula).find(id).isPresent());
        return Workflows.on(mobula).find(id).orElseThrow();
    }

    private Run<?> waitingCanary() throws Exception {
        adding(Adder::add).canary(10).deploy(() -> new Adder(2));
        return waiting(run(1));
    }

    private static Run<?> waiting(Run<?> run) throws Exception {
        until(() -> run.steps().stream().anyMatch(step -> step.state() == StepStatus.State.WAITING));
        return run;
    }

    private static State end(Run<?> run) throws Exception {
        until(() -> run.status().state().hasEnded());
        return run.status().state();
    }

    private static List<String> steps(Run<?> run) {
        return run.steps().stream()
                .map(step -> step.path() + " " + step.state().name().toLowerCase(Locale.ROOT))
                .toList();
    }

    /** Sends a decision as {@code mobula runs signal} does. */
    private void decide(Run<?> run, String json) {
        RunClient client = RunClient.of(mobula);
        var _ = new JsonSignal("decision", UUID.randomUUID().toString(), json)
                .send(client, run.id(), (RunCommand.Send signal) -> {
                    for (boolean stored = false; !stored; ) {
                        var now = client.store().find(run.id()).orElseThrow();
                        stored = client.tryChange(now, new RunClient.Change(now.summary(), List.of(signal)));
                    }
                });
    }

    private RolloutDetails rollout() {
        return new ServeMonitor(mobula.withNamespace(Serve.NAMESPACE))
                .details("adder")
                .orElseThrow()
                .rollout();
    }

    private void assertServesAlone(long version) {
        ServeStatus.DeploymentStatus status = serve.status().deployments().getFirst();
        assertEquals(List.of(version, version), List.of(status.version(), status.targetVersion()));
    }

    @Test
    void signalsPromoteACanaryInSteps() throws Exception {
        Run<?> run = waitingCanary();
        for (String wrong :
                List.of("{\"percent\": 0}", "{\"percent\": 101}", "{}", "{\"percent\": 0, \"applied\": true}"))
            assertThrows(IllegalArgumentException.class, () -> decide(run, wrong), wrong);
        decide(run, "{\"percent\": 40}");
        until(() -> rollout().candidate().orElseThrow().percent() == 40);
        decide(run, "{\"percent\": 100}");
        assertEquals(State.SUCCEEDED, end(run));
        assertServesAlone(2);
        assertEquals(
                List.of("start", "decision", "promote", "decision#2", "promote#2", "mobula.verdict", "check"),
                run.steps().stream().map(StepStatus::path).toList());
    }

    @Test
    void promotionsByTheProgramAreInTheHistoryAndAreNotAppliedAgain() throws Exception {
        Run<?> run = waitingCanary();
        run.pause();
        until(() -> run.status().state() == State.PAUSED);
        serve.promote("adder", 30);
        serve.promote("adder", 60);
        run.resume();
        until(() -> steps(run).contains("decision#3 waiting"));
        assertEquals(2, rollout().decisions().size());
        serve.promote("adder");
        assertEquals(State.SUCCEEDED, end(run));
    }

    @Test
    void aCancelRollsBackAndARetryRefuses() throws Exception {
        Run<?> run = waitingCanary();
        run.cancel();
        assertEquals(State.CANCELLED, end(run));
        assertServesAlone(1);
        String refusal = assertThrows(WorkflowException.class, run::retry).getMessage();
        assertTrue(refusal.contains("Deploy the version again"), refusal);
    }

    @Test
    void noRetryChangesTheEndOfAVersionThatServes() throws Exception {
        Run<?> run = waitingCanary();
        serve.promote("adder");
        assertEquals(State.SUCCEEDED, end(run));
        for (String step : List.of("start", "decision"))
            assertThrows(WorkflowException.class, () -> run.retryFrom(step));
        assertEquals(State.SUCCEEDED, run.status().state());
    }

    @Test
    void aWaitingSignalDoesNotUndoALaterPromotion() throws Exception {
        Run<?> run = waitingCanary();
        run.pause();
        until(() -> run.status().state() == State.PAUSED);
        decide(run, "{\"percent\": 50}");
        decide(run, "{\"percent\": 100}");
        serve.promote("adder", 5);
        run.resume();
        until(() -> steps(run).contains("decision#4 waiting")
                || run.status().state().hasEnded());
        assertEquals(Optional.of(5), rollout().candidate().map(RolloutDetails.Candidate::percent));
        decide(run, "{\"percent\": 100}");
        assertEquals(State.SUCCEEDED, end(run));
    }

    /** Lets a step of the next runs fail before its body, as on a host that lacks its classes. */
    private void breakStep(String broken) {
        var _ = Workflows.on(mobula);
        var _ = RunClient.takeControl(mobula, InstantSource.system(), new RunHooks() {
            @Override
            public StepBody body(String path, BodyCode method, StepBody original) {
                return path.equals(broken) ? new MissingClass() : original;
            }
        });
    }

    private record MissingClass() implements StepBody {
        @Override
        public Object run(Values values, AttemptId attempt) {
            throw new NoClassDefFoundError("io/mobula/serve/RolloutWorkflow");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "promote"})
    void aStepThatCannotRunLeavesTheCanaryAsItIs(String step) throws Exception {
        breakStep(step);
        adding(Adder::add).canary(10).deploy(() -> new Adder(2));
        if (step.equals("promote")) decide(waiting(run(1)), "{\"percent\": 100}");
        assertEquals(State.FAILED, end(run(1)));
        assertEquals(Optional.of(10), rollout().candidate().map(RolloutDetails.Candidate::percent));
        serve.promote("adder");
        assertServesAlone(2);
    }

    @Test
    void aCheckThatCannotRunLeavesThePromotedVersion() throws Exception {
        breakStep("check");
        Run<?> run = waitingCanary();
        serve.promote("adder");
        assertEquals(State.FAILED, end(run));
        assertServesAlone(2);
    }

    @Test
    void aKillRollsBackToo() throws Exception {
        waitingCanary().kill();
        until(() -> rollout().candidate().isEmpty());
        assertServesAlone(1);
    }

    @Test
    void aCancelWhileErrorsAreWatchedBringsThePreviousVersionBack() throws Exception {
        adding(Adder::add).rollbackOnErrors(0.05, Duration.ofHours(1)).deploy(() -> new Adder(2));
        Run<?> run = waiting(run(1));
        run.cancel();
        assertEquals(State.CANCELLED, end(run));
        assertServesAlone(1);
    }

    @Test
    void theRunSucceedsWhenTheWatchEndsOrTheNextVersionComes() throws Exception {
        adding(Adder::add).rollbackOnErrors(0.05, Duration.ofHours(1)).deploy(() -> new Adder(2));
        adding(Adder::add).rollbackOnErrors(0.05, Duration.ofMillis(1)).deploy(() -> new Adder(3));
        assertEquals(List.of(State.SUCCEEDED, State.SUCCEEDED), List.of(end(run(1)), end(run(2))));
        assertServesAlone(3);
    }

    @Test
    void risingErrorsFailTheRunWithTheirCount() throws Exception {
        adding(Adder::fail)
                .canary(99)
                .rollbackOnErrors(0.05, Duration.ofHours(1))
                .deploy(() -> new Adder(2));
        Run<?> run = waiting(run(1));
        until(() -> answer("/add", "{\"x\":1,\"y\":2}").startsWith("200")
                && rollout().candidate().isEmpty());
        assertEquals(State.FAILED, end(run));
        assertTrue(
                run.status().note().contains("requests failed, against 0 of"),
                run.status().note());
        assertTrue(steps(run).contains("check failed"), steps(run).toString());
    }

    @Test
    void aFactoryThatThrowsFailsTheRun() throws Exception {
        assertThrows(
                ServeException.class,
                () -> adding(Adder::add).canary(10).deploy(() -> {
                    throw new IOException("no model here");
                }));
        Run<?> run = run(1);
        assertEquals(State.FAILED, end(run));
        assertTrue(run.status().note().contains("no model here"), run.status().note());
        assertEquals(List.of("start failed"), steps(run));
    }

    @Test
    void aRollbackAnotherDeployAndARemovalCancelTheRun() throws Exception {
        adding(Adder::add).canary(10).deploy(() -> new Adder(2));
        serve.rollback("adder");
        adding(Adder::add).shadow(10).deploy(() -> new Adder(3));
        adding(Adder::add).canary(10).deploy(() -> new Adder(4));
        assertEquals(List.of(State.CANCELLED, State.CANCELLED), List.of(end(run(1)), end(run(2))));
        assertEquals(Optional.of(4L), rollout().candidate().map(RolloutDetails.Candidate::version));
        serve.close();
        assertEquals(State.CANCELLED, end(run(3)));
    }

    @Test
    void theLogSaysWhyARollbackHasCancelledTheRun() throws Exception {
        Run<?> run = waitingCanary();
        serve.rollback("adder");
        assertEquals(State.CANCELLED, end(run));
        var log = new StringBuilder();
        RunClient.of(mobula).store().events(run.id(), 0, event -> {
            if (event instanceof RunEvent.Printed printed) log.append(printed.text());
        });
        assertTrue(log.toString().contains("Version 2 of adder was withdrawn by a rollback"), log::toString);
    }

    @Test
    void aPlainUpdateAndARollbackToAFormerCanaryAreNoRuns() throws Exception {
        Run<?> run = waitingCanary();
        serve.promote("adder");
        assertEquals(State.SUCCEEDED, end(run));
        adding(Adder::add).deploy(() -> new Adder(3));
        serve.rollback("adder");
        assertEquals(
                List.of(run.id()),
                Workflows.on(mobula).list().stream().map(RunStatus::id).toList());
    }

    @Test
    void eachEmbeddedSessionOnOneFolderHasItsOwnRuns(@TempDir Path folder) {
        var options = ConnectOptions.embedded().withDirectory(folder);
        for (boolean promotes : List.of(false, true, true))
            try (Mobula session = Mobula.connect(options);
                    Serve own = promotes ? Serve.on(session).keep() : Serve.on(session)) {
                own.deployment("adder", Adder.class).deploy(() -> new Adder(1));
                own.deployment("adder", Adder.class).canary(50).deploy(() -> new Adder(2));
                if (promotes) own.promote("adder");
            }
        try (Mobula session = Mobula.connect(options)) {
            assertEquals(
                    List.of(State.CANCELLED, State.SUCCEEDED, State.SUCCEEDED),
                    Workflows.on(session).list().stream()
                            .sorted(Comparator.comparing(RunStatus::id))
                            .map(RunStatus::state)
                            .toList());
        }
    }

    @Test
    void twoOpenEmbeddedSessionsEachCallTheirOwnDeployment(@TempDir Path folder) {
        var options = ConnectOptions.embedded().withDirectory(folder);
        try (Mobula one = Mobula.connect(options);
                Mobula other = Mobula.connect(options);
                Serve ofOne = Serve.on(one);
                Serve ofOther = Serve.on(other)) {
            Handle<String> first = ofOne.deployment("text", String.class).deploy(() -> "one");
            Handle<String> second = ofOther.deployment("text", String.class).deploy(() -> "other");
            assertEquals("one", first.call(text -> text).get());
            assertEquals("other", second.call(text -> text).get());
        }
    }

    @Test
    void aRestartedControllerEndsARunThatItsEarlierLifeHasNotTold() throws Exception {
        Mobula serving = mobula.withNamespace(Serve.NAMESPACE);
        ControllerSnapshot withoutCanary = serving.find(Controller.class, Controller.NAME)
                .orElseThrow()
                .call(Controller::snapshot)
                .get();
        Run<?> run = waitingCanary();
        try (var loop = Executors.newSingleThreadScheduledExecutor()) {
            var restored = new DeploymentManager(serving, loop);
            loop.submit(() -> restored.restore(withoutCanary)).get();
            assertEquals(State.FAILED, end(run));
            restored.runs().close();
            loop.shutdownNow();
        }
        assertTrue(
                run.status().note().contains("ended before it had reported"),
                run.status().note());
    }
}
