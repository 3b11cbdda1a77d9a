package io.mobula.submit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.rule.Step;
import io.mobula.submit.JobState.Driver;
import io.mobula.submit.JobState.Failed;
import io.mobula.submit.JobState.Running;
import io.mobula.submit.JobState.Starting;
import io.mobula.submit.JobState.Stopped;
import io.mobula.submit.JobState.Stopping;
import io.mobula.submit.JobState.Succeeded;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class JobLifeTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_000);
    private static final Driver DRIVER = new Driver(42, 7);

    static List<JobEvent> events() {
        return List.of(
                new JobEvent.Launched(DRIVER),
                new JobEvent.LaunchFailed("no java"),
                new JobEvent.StopAsked(),
                new JobEvent.GraceOver(),
                new JobEvent.Exited(1),
                new JobEvent.Killed("out of memory"),
                new JobEvent.NodeStops(),
                new JobEvent.NodeRestarted());
    }

    @Test
    void aJobThatReturnsSucceeds() {
        Step<JobState, JobEffect> step = after(new Starting(), new JobEvent.Launched(DRIVER), new JobEvent.Exited(0));
        assertEquals(Step.of(new Succeeded(NOW)), step);
    }

    @ParameterizedTest
    @CsvSource({
        "3, its driver ended with exit code 3",
        "137, 'its driver ended with exit code 137 (128 + 9: possibly killed, by a user or by the system because"
                + " memory ran out)'",
        "200, its driver ended with exit code 200"
    })
    void anyOtherExitCodeIsAFailureThatSaysWhatItWas(int code, String cause) {
        Step<JobState, JobEffect> step = after(new Running(DRIVER), new JobEvent.Exited(code));
        assertEquals(Step.of(new Failed(NOW, OptionalInt.of(code), cause)), step);
    }

    @Test
    void aStopAsksTheDriverToEndAndWaitsForIt() {
        Step<JobState, JobEffect> asked = after(new Running(DRIVER), new JobEvent.StopAsked());
        assertEquals(Step.of(new Stopping(DRIVER), new JobEffect.AskToEnd(DRIVER)), asked);
        assertEquals(Step.of(new Stopped(NOW, OptionalInt.of(143))), after(asked.state(), new JobEvent.Exited(143)));
    }

    @Test
    void aDriverThatReturnsWhileItIsStoppedWasStopped() {
        assertEquals(Step.of(new Stopped(NOW, OptionalInt.of(0))), after(new Stopping(DRIVER), new JobEvent.Exited(0)));
    }

    @Test
    void aDriverThatOutstaysItsGraceIsKilled() {
        assertEquals(
                Step.of(new Stopping(DRIVER), new JobEffect.Kill(DRIVER)),
                after(new Stopping(DRIVER), new JobEvent.GraceOver()));
    }

    @Test
    void aSecondStopChangesNothing() {
        assertEquals(Step.of(new Stopping(DRIVER)), after(new Stopping(DRIVER), new JobEvent.StopAsked()));
    }

    @Test
    void aStopThatOvertakesTheLaunchLeavesNoProcessBehind() {
        Step<JobState, JobEffect> stopped = after(new Starting(), new JobEvent.StopAsked());
        assertInstanceOf(Stopped.class, stopped.state());
        assertEquals(
                Step.of(stopped.state(), new JobEffect.Kill(DRIVER)),
                after(stopped.state(), new JobEvent.Launched(DRIVER)));
    }

    @Test
    void anExitReportedBeforeTheLaunchEndsTheJob() {
        assertEquals(
                new Succeeded(NOW),
                after(new Starting(), new JobEvent.Exited(0), new JobEvent.Launched(DRIVER))
                        .state());
        assertInstanceOf(
                Failed.class,
                after(new Starting(), new JobEvent.Exited(1), new JobEvent.Launched(DRIVER))
                        .state());
    }

    @Test
    void aLaunchThatFailsFailsTheJob() {
        Step<JobState, JobEffect> step = after(new Starting(), new JobEvent.LaunchFailed("no java"));
        assertEquals(Step.of(new Failed(NOW, OptionalInt.empty(), "no java")), step);
    }

    @Test
    void aRestartedNodeFailsRunningJobsAndKillsTheirDrivers() {
        Step<JobState, JobEffect> step = after(new Running(DRIVER), new JobEvent.NodeRestarted());
        assertEquals(
                Step.of(
                        new Failed(NOW, OptionalInt.empty(), "its node restarted while it ran"),
                        new JobEffect.Kill(DRIVER)),
                step);
    }

    @Test
    void aNodeThatStopsInOrderGivesDriversTheTimeToEnd() {
        Step<JobState, JobEffect> step = after(new Running(DRIVER), new JobEvent.NodeStops());
        assertInstanceOf(Failed.class, step.state());
        assertEquals(List.of(new JobEffect.AskToEnd(DRIVER)), step.effects());
    }

    @ParameterizedTest
    @MethodSource("events")
    void aJobEndsOnce(JobEvent event) {
        for (JobState ended : List.of(
                new Succeeded(NOW), new Failed(NOW, OptionalInt.of(1), "why"), new Stopped(NOW, OptionalInt.empty()))) {
            assertEquals(ended, JobLife.next(ended, event, NOW.plusSeconds(9)).state());
        }
    }

    @ParameterizedTest
    @MethodSource("events")
    void aRunningJobEndsOnlyWithItsProcessOrNode(JobEvent event) {
        for (JobState alive : List.of(new Running(DRIVER), new Stopping(DRIVER))) {
            boolean ends = JobLife.next(alive, event, NOW).state() instanceof JobState.Ended;
            boolean isAnEnd = switch (event) {
                case JobEvent.Exited _, JobEvent.NodeStops _, JobEvent.NodeRestarted _ -> true;
                case JobEvent.Killed _ -> alive instanceof Running;
                case JobEvent.Launched _, JobEvent.LaunchFailed _, JobEvent.StopAsked _, JobEvent.GraceOver _ -> false;
            };
            assertEquals(isAnEnd, ends, alive + " " + event);
        }
    }

    @ParameterizedTest
    @MethodSource("events")
    void aJobWithoutAProcessHasNoProcessEffects(JobEvent event) {
        assertTrue(JobLife.next(new Starting(), event, NOW).effects().isEmpty());
    }

    @Test
    void aJobThatItsNodeKillsFailsWithTheReason() {
        assertEquals(
                Step.of(
                        new Failed(NOW, OptionalInt.empty(), "its node killed it: out of memory"),
                        new JobEffect.Kill(DRIVER)),
                after(new Running(DRIVER), new JobEvent.Killed("out of memory")));
    }

    @Test
    void everyTransitionIsTaken() {
        for (JobState alive : List.of(new Starting(), new Running(DRIVER), new Stopping(DRIVER)))
            for (JobEvent event : events()) assertEquals(JobLife.next(alive, event, NOW), after(alive, event));
        for (JobState alive : List.of(new Starting(), new Running(DRIVER))) after(alive, new JobEvent.Exited(0));
        assertEquals(List.of(), JobLife.MOVES.untaken());
    }

    private static Step<JobState, JobEffect> after(JobState state, JobEvent... events) {
        Step<JobState, JobEffect> step = Step.of(state);
        for (JobEvent event : events) step = JobLife.next(step.state(), event, NOW);
        return step;
    }
}
