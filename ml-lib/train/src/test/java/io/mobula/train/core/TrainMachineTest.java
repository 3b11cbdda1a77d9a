package io.mobula.train.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.api.spi.rule.Step;
import io.mobula.train.core.Failure.Kind;
import io.mobula.train.core.Failure.Remedy;
import io.mobula.train.core.TrainEvent.Content;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class TrainMachineTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Plan.Limits LIMITS = new Plan.Limits(30 * SECOND, 60 * SECOND, 10 * SECOND);

    private final TrainMachine machine = machine(2, Plan.CheckpointRanks.RANK_0);
    private long now = 5 * SECOND;
    private TrainState state = machine.begin(0, now).state();
    private List<TrainEffect> effects = List.of();

    private static TrainMachine machine(int restarts, Plan.CheckpointRanks offers) {
        return new TrainMachine(new Plan(
                Plan.Group.FIXED, offers, new RetryRule(restarts, List.of(), SECOND, 2, 0, Long.MAX_VALUE), LIMITS));
    }

    private void on(TrainMachine rules, TrainEvent... events) {
        for (TrainEvent event : events) {
            Step<TrainState, TrainEffect> step = rules.next(state, event, now);
            state = step.state();
            effects = step.effects();
        }
    }

    private void on(TrainEvent... events) {
        on(machine, events);
    }

    private void running(int attempt) {
        on(new TrainEvent.GroupReserved(attempt, 3));
        for (int rank = 0; rank < 3; rank++) on(new TrainEvent.WorkerReady(attempt, rank, "node-" + (rank + 1)));
    }

    private static Failure primary(int rank, String text) {
        return new Failure(Kind.PRIMARY, OptionalInt.of(rank), text, Remedy.RESTART);
    }

    private static Failure collateral(int rank) {
        return new Failure(Kind.COLLATERAL, OptionalInt.of(rank), "rank " + rank + " suffered", Remedy.RESTART);
    }

    private Failure aborted() {
        return effects.stream()
                .filter(TrainEffect.Abort.class::isInstance)
                .map(TrainEffect.Abort.class::cast)
                .findFirst()
                .orElseThrow()
                .failure();
    }

    @Test
    void theLoopsBeginWhenEveryWorkerIsReady() {
        on(new TrainEvent.GroupReserved(1, 3));
        assertEquals(List.of(new TrainEffect.StartWorkers(1)), effects);
        on(
                new TrainEvent.WorkerReady(1, 2, "node-3"),
                new TrainEvent.WorkerReady(1, 0, "node-1"),
                new TrainEvent.WorkerReady(1, 0, "node-1"));
        assertEquals(List.of(), effects);
        on(new TrainEvent.WorkerReady(1, 1, "node-2"));
        assertEquals(List.of(new TrainEffect.RunLoops(1, 0)), effects);
    }

    @Test
    void aCheckpointIsCommittedWhenAllHaveReportedAndTheRanksGoOnWhenItIs() {
        running(1);
        on(new TrainEvent.Reported(1, 0, 1, Content.CHECKPOINT), new TrainEvent.Reported(1, 2, 1, Content.METRICS));
        assertEquals(List.of(), effects);
        on(new TrainEvent.Reported(1, 1, 1, Content.METRICS));
        assertEquals(List.of(new TrainEffect.CommitCheckpoint(1, 1)), effects);
        on(new TrainEvent.Committed(1, 1));
        assertEquals(List.of(new TrainEffect.ReleaseRanks(1, 1)), effects);
        assertEquals(1, state.history().committed());
    }

    @Test
    void aRankThatDoesNotComeToAReportIsNamed() {
        running(1);
        on(new TrainEvent.Reported(1, 0, 1, Content.METRICS));
        now += 50 * SECOND;
        on(new TrainEvent.Reported(1, 2, 1, Content.METRICS), new TrainEvent.Tick());
        assertEquals(List.of(), effects);
        now += 10 * SECOND;
        on(new TrainEvent.Tick());
        assertEquals(
                "rank 1 (node-2) did not arrive at report 1 within 60 s; rank 0 (node-1), rank 2 (node-3) did",
                aborted().text());
    }

    @Test
    void theNextAttemptGoesOnFromTheLastCommittedStepAfterThePause() {
        running(1);
        for (int rank = 0; rank < 3; rank++) on(new TrainEvent.Reported(1, rank, 1, Content.CHECKPOINT));
        on(
                new TrainEvent.Committed(1, 1),
                new TrainEvent.WorkerFailed(1, 0, collateral(0)),
                new TrainEvent.WorkerFailed(1, 2, collateral(2)));
        assertInstanceOf(TrainState.Stopping.class, state);
        Failure cause = primary(1, "rank 1 (node-2) failed: boom");
        on(new TrainEvent.WorkerFailed(1, 1, cause));
        assertEquals(List.of(new TrainEffect.TellFailure(1, cause), new TrainEffect.Dispose(1)), effects);
        on(new TrainEvent.Tick());
        assertEquals(List.of(), effects);
        now += SECOND;
        on(new TrainEvent.Tick());
        assertEquals(List.of(new TrainEffect.ReserveGroup(2)), effects);
        running(2);
        assertEquals(List.of(new TrainEffect.RunLoops(2, 1)), effects);
    }

    @Test
    void theFirstOfTheMostTellingFailuresIsTheCause() {
        TrainMachine strict = machine(0, Plan.CheckpointRanks.RANK_0);
        running(1);
        on(
                strict,
                new TrainEvent.WorkerFailed(1, 0, collateral(0)),
                new TrainEvent.WorkerFailed(1, 1, primary(1, "boom")),
                new TrainEvent.WorkerFailed(1, 2, primary(2, "bang")));
        Failure cause = primary(1, "boom");
        assertEquals(
                List.of(
                        new TrainEffect.TellFailure(1, cause),
                        new TrainEffect.Dispose(1),
                        new TrainEffect.GiveUp(cause)),
                effects);
    }

    @Test
    void ranksThatDoNotStopHaveTheirTime() {
        running(1);
        on(new TrainEvent.WorkerFailed(1, 0, primary(0, "boom")));
        now += 10 * SECOND - 1;
        on(new TrainEvent.Tick());
        assertEquals(List.of(), effects);
        now += 1;
        on(new TrainEvent.Tick());
        assertEquals(List.of(new TrainEffect.TellFailure(1, primary(0, "boom")), new TrainEffect.Dispose(1)), effects);
    }

    @Test
    void ranksThatReportUnequallyOftenAreNotTriedAgain() {
        running(1);
        on(new TrainEvent.WorkerEnded(1, 0), new TrainEvent.Reported(1, 1, 1, Content.METRICS));
        assertTrue(
                aborted()
                        .text()
                        .startsWith("rank 0 (node-1) ended after report 0, but rank 1 (node-2) reached report 1"),
                aborted().text());
        assertEquals(Remedy.NONE, aborted().remedy());
    }

    @Test
    void ranksThatMakeUnequalNumbersOfCallsAreNotTriedAgain() {
        running(1);
        on(new TrainEvent.Reported(1, 0, 1, Content.METRICS), new TrainEvent.CallsUneven(1, "rank 1 waits"));
        assertEquals("rank 1 waits", aborted().text());
        assertEquals(Remedy.NONE, aborted().remedy());
    }

    @Test
    void whereEachRanksValueIsKeptAMissingOneIsAFailure() {
        TrainMachine each = machine(2, Plan.CheckpointRanks.EVERY_RANK);
        running(1);
        on(
                each,
                new TrainEvent.Reported(1, 0, 1, Content.CHECKPOINT),
                new TrainEvent.Reported(1, 1, 1, Content.METRICS),
                new TrainEvent.Reported(1, 2, 1, Content.CHECKPOINT));
        assertTrue(
                aborted().text().contains("none of rank 1 (node-2)"), aborted().text());
    }

    @Test
    void workersThatDoNotStartAreNamed() {
        on(new TrainEvent.GroupReserved(1, 3), new TrainEvent.WorkerReady(1, 1, "node-2"));
        now += 30 * SECOND;
        on(new TrainEvent.Tick());
        assertEquals("ranks 0, 2 did not start within 30 s", aborted().text());
    }

    @Test
    void whenAWorkerFailsToStartNobodyIsWaitedFor() {
        Failure cause = primary(0, "rank 0 (node-1) is gone");
        on(
                new TrainEvent.GroupReserved(1, 3),
                new TrainEvent.WorkerReady(1, 1, "node-2"),
                new TrainEvent.WorkerFailed(1, 0, cause));
        assertEquals(
                List.of(
                        new TrainEffect.Abort(1, cause),
                        new TrainEffect.TellFailure(1, cause),
                        new TrainEffect.Dispose(1)),
                effects);
        assertInstanceOf(TrainState.Pausing.class, state);
    }

    @Test
    void noRestartBeginsAfterItsTime() {
        var hurried = new TrainMachine(new Plan(
                Plan.Group.FIXED,
                Plan.CheckpointRanks.RANK_0,
                new RetryRule(9, List.of(), SECOND, 1, 0, 20 * SECOND),
                LIMITS));
        running(1);
        now += 20 * SECOND;
        for (int rank = 0; rank < 3; rank++) on(hurried, new TrainEvent.WorkerFailed(1, rank, primary(rank, "boom")));
        assertInstanceOf(TrainState.Failed.class, state);
    }

    @Test
    void theRunIsDoneWhenEveryLoopHasReturned() {
        running(1);
        on(new TrainEvent.WorkerEnded(1, 2), new TrainEvent.WorkerEnded(1, 0), new TrainEvent.WorkerEnded(1, 1));
        assertEquals(List.of(new TrainEffect.Finish(), new TrainEffect.Dispose(1)), effects);
    }

    @Test
    void aResizeWaitsForRanksThatEndOrFailAndCostsNoRestart() {
        TrainMachine strict = machine(0, Plan.CheckpointRanks.RANK_0);
        running(1);
        on(strict, new TrainEvent.ResizeWanted(1, "node-4 has joined"));
        for (int rank = 0; rank < 3; rank++) on(strict, new TrainEvent.Reported(1, rank, 1, Content.CHECKPOINT));
        on(strict, new TrainEvent.Committed(1, 1));
        assertEquals(List.of(new TrainEffect.DismissRanks(1, 1, "node-4 has joined")), effects);
        on(strict, new TrainEvent.WorkerEnded(1, 0), new TrainEvent.WorkerFailed(1, 1, collateral(1)));
        assertEquals(List.of(), effects);
        on(strict, new TrainEvent.WorkerEnded(1, 2));
        assertEquals(List.of(new TrainEffect.Dispose(1), new TrainEffect.ReserveGroup(2)), effects);
        running(2);
        assertEquals(List.of(new TrainEffect.RunLoops(2, 1)), effects);
    }

    @Test
    void eventsThatComeOutOfTurnChangeNothing() {
        running(1);
        TrainState before = state;
        on(
                new TrainEvent.CommitFailed(1, 1, primary(0, "late")),
                new TrainEvent.GroupReserved(1, 2),
                new TrainEvent.GroupRefused(1, primary(0, "late")));
        assertEquals(before, state);
        for (int rank = 0; rank < 3; rank++) on(new TrainEvent.WorkerEnded(1, rank));
        on(new TrainEvent.WorkerFailed(1, 0, primary(0, "late")));
        assertInstanceOf(TrainState.Done.class, state);
        assertEquals(List.of(), effects);
    }

    @Test
    void aRankThatIsLostInADrainUsesUpNoRestart() {
        Failure lost = new Failure(Kind.PRIMARY, OptionalInt.of(0), "lost", Remedy.REGROUP).duringDrain();
        for (int attempt = 1; attempt <= 5; attempt++) {
            running(attempt);
            for (int rank = 0; rank < 3; rank++) on(new TrainEvent.WorkerFailed(attempt, rank, lost));
            on(new TrainEvent.Tick());
            assertEquals(List.of(new TrainEffect.ReserveGroup(attempt + 1)), effects);
        }
        assertEquals(0, state.history().ends().retries());
        assertEquals(primary(0, "threw"), primary(0, "threw").duringDrain());
    }
}
