package io.mobula.tune.core;

import static io.mobula.tune.core.SweepGame.policy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.api.spi.rule.Step;
import io.mobula.tune.Scheduler;
import io.mobula.tune.Standing;
import io.mobula.tune.Standings;
import io.mobula.tune.core.Pruning.Pace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests single decisions of {@link SweepCore}. */
class SweepCoreTest {
    private static final long SECOND = 1_000_000_000L;

    private SweepState state = SweepState.initial(rules(2, 1, new Pruning.None(), RetryRule.NONE), 2);
    private final List<String> effects = new ArrayList<>();

    private static SweepRules rules(int trials, int concurrency, Pruning pruning, RetryRule retry) {
        return new SweepRules(trials, concurrency, policy(pruning), retry, limits(OptionalLong.empty(), 64));
    }

    private static Limits limits(OptionalLong trialNanos, int maxHeld) {
        return new Limits(OptionalLong.empty(), OptionalLong.empty(), trialNanos, 1, maxHeld);
    }

    private void start(SweepRules rules) {
        state = SweepState.initial(rules, rules.trials());
        happens(new Event.Opened(0));
    }

    /** Reports an event and returns the orders that follow, in short form. */
    private List<String> happens(Event event) {
        Step<SweepState, Effect> step = SweepCore.next(state, event);
        state = step.state();
        state.validate();
        effects.clear();
        for (Effect effect : step.effects()) {
            effects.add(
                    switch (effect) {
                        case Effect.StartTrial(int t, int run, int attempt, int from) ->
                            "start %d run %d attempt %d from %d".formatted(t, run, attempt, from);
                        case Effect.ContinueTrial(int t, var _) -> "continue " + t;
                        case Effect.PauseTrial(int t, var _) -> "pause " + t;
                        case Effect.StopTrial(int t, var _, var _) -> "stop " + t;
                        case Effect.CopyTrial(int t, int donor, var _) -> t + " copies " + donor;
                        case Effect.Conclude(int t, Ending ending, var _) -> t + " " + ending;
                        case Effect.Finish(Effect.Reason reason) -> "finish " + reason;
                    });
        }
        return effects;
    }

    private static Event report(int trial, int iteration, double score, boolean checkpoint) {
        return new Event.TrialReported(trial, 1, iteration, score, checkpoint, 0);
    }

    @Test
    void startsTrialsInTheirOrderAsPlacesBecomeFree() {
        start(rules(2, 1, new Pruning.None(), RetryRule.NONE));
        assertEquals(List.of("start 0 run 1 attempt 1 from 0"), effects);
        assertEquals(List.of("continue 0"), happens(report(0, 1, 1, false)));
        assertEquals(List.of("0 COMPLETED", "start 1 run 1 attempt 1 from 0"), happens(new Event.TrialEnded(0, 1, 0)));
        assertEquals(List.of("1 SILENT", "finish ALL_ENDED"), happens(new Event.TrialEnded(1, 1, 0)));
    }

    @Test
    void aScoreThatIsNoNumberEndsTheTrial() {
        start(rules(2, 2, new Pruning.None(), RetryRule.NONE));
        assertEquals(List.of("stop 0", "0 DIVERGED"), happens(report(0, 1, Double.NaN, true)));
        assertEquals(List.of("stop 0"), happens(report(0, 2, 1, true)), "a report after the end is answered");
        assertEquals(
                List.of("stop 1", "1 DIVERGED", "finish ALL_ENDED"),
                happens(report(1, 1, Double.POSITIVE_INFINITY, true)));
    }

    @Test
    void aTaskThatWasGivenUpIsStoppedAndChangesNothing() {
        start(rules(1, 1, new Pruning.None(), RetryRule.NONE));
        assertEquals(
                List.of("start 0 run 2 attempt 2 from 0"),
                happens(new Event.TrialFailed(0, 1, Event.Failure.LOST, "no answer", 0)));
        SweepState before = state;
        assertEquals(List.of(), happens(new Event.TrialBegan(0, 1, 0)));
        assertEquals(List.of("stop 0"), happens(report(0, 1, 9, true)));
        assertEquals(List.of(), happens(new Event.TrialEnded(0, 1, 0)));
        assertEquals(List.of(), happens(new Event.TrialFailed(0, 1, Event.Failure.THREW, "late", 0)));
        assertEquals(before.trials().get(0), state.trials().get(0));
        assertEquals(
                List.of("0 LOST", "finish ALL_ENDED"),
                happens(new Event.TrialFailed(0, 2, Event.Failure.LOST, "no answer", 0)));
    }

    @Test
    void aRepeatedReportIsAnsweredAgainAndCountsOnce() {
        start(rules(2, 2, new Pruning.Halving(4, 1, 2, Pace.LOCKSTEP), RetryRule.NONE));
        assertEquals(List.of("pause 0"), happens(report(0, 1, 1, true)));
        assertEquals(List.of("pause 0"), happens(report(0, 1, 1, true)));
        assertEquals(1, state.reports());
    }

    /** Continues the sweep as another process would, in which no trial has a task yet. */
    private void takeOver(SweepRules rules) {
        List<TrialState> started = IntStream.range(0, state.nextFresh())
                .mapToObj(state.trials()::get)
                .toList();
        state = SweepState.resumed(rules, started, rules.trials(), 0);
    }

    @Test
    void aWaitingTrialKeepsItsTaskInATakeoverOnlyIfItHasNoCheckpointAndThereIsRoom() {
        var halving = new Pruning.Halving(4, 1, 2, Pace.LOCKSTEP);
        start(rules(4, 4, halving, RetryRule.NONE));
        happens(report(0, 1, 1, true));
        happens(report(1, 1, 4, false));
        happens(report(2, 1, 2, false));
        takeOver(new SweepRules(4, 4, policy(halving), RetryRule.NONE, limits(OptionalLong.empty(), 1)));

        var held = new Phase.Ready(Phase.WaitMode.HELD);
        assertEquals(Optional.empty(), state.withTask(0, held));
        state = state.withTask(1, held).orElseThrow();
        assertEquals(Optional.empty(), state.withTask(2, held));
        state = state.withTask(3, new Phase.Running(0)).orElseThrow();

        assertEquals(List.of(), happens(new Event.Opened(0)));
        assertEquals(
                Set.of("0 PRUNED", "2 PRUNED", "continue 1", "continue 3"),
                Set.copyOf(happens(report(3, 1, 3, false))));
    }

    @Test
    void aResumedSweepWhoseReportsAreSpentStartsNothing() {
        start(rules(1, 1, new Pruning.None(), RetryRule.NONE));
        happens(report(0, 1, 1, true));
        var oneReport = new Limits(OptionalLong.empty(), OptionalLong.of(1), OptionalLong.empty(), 1, 64);
        takeOver(new SweepRules(1, 1, policy(new Pruning.None()), RetryRule.NONE, oneReport));
        assertEquals(List.of("0 CANCELLED", "finish REPORTS_SPENT"), happens(new Event.Opened(0)));
        assertEquals(List.of(), happens(new Event.Ticked(SECOND)));
        assertEquals(OptionalLong.empty(), state.nextWakeNanos());
    }

    @Test
    void aRunningTrialWithoutATimeLimitOutlastsThePauseOfAnother() {
        start(rules(2, 2, new Pruning.None(), new RetryRule(1, List.of(), SECOND, 2, 0, Long.MAX_VALUE)));
        happens(report(1, 1, 1, false));
        happens(new Event.TrialFailed(0, 1, Event.Failure.THREW, "boom", 0));
        assertEquals(List.of("stop 0"), happens(report(0, 1, 9, true)), "the failed task may not continue");
        assertEquals(OptionalLong.of(SECOND), state.nextWakeNanos());
        assertEquals(List.of("start 0 run 2 attempt 2 from 0"), happens(new Event.Ticked(SECOND)));
    }

    @Test
    void aReportThatLeavesAGapIsNeverRecorded() {
        start(rules(1, 1, new Pruning.None(), RetryRule.NONE));
        for (int iteration : List.of(0, 2))
            assertThrows(InvariantViolation.class, () -> happens(report(0, iteration, 1, false)));
    }

    @Test
    void aRungPausesWhoGaveACheckpointAndHoldsWhoDidNot() {
        start(rules(4, 2, new Pruning.Halving(4, 1, 2, Pace.LOCKSTEP), RetryRule.NONE));
        assertEquals(List.of("start 2 run 1 attempt 1 from 0", "pause 0"), happens(report(0, 1, 1, true)));
        assertEquals(List.of("start 3 run 1 attempt 1 from 0"), happens(report(1, 1, 4, false)));
        assertEquals(List.of(), happens(report(2, 1, 3, false)));
        // The last report decides the rung: 1 and 2 continue, 0 and 3 are stopped. 0 has no task to stop.
        assertEquals(
                List.of("stop 3", "3 PRUNED", "0 PRUNED", "continue 1", "continue 2"), happens(report(3, 1, 2, false)));
    }

    @Test
    void equalsGoOnByTheirNumbers() {
        start(rules(2, 2, new Pruning.Halving(4, 1, 2, Pace.LOCKSTEP), RetryRule.NONE));
        happens(report(1, 1, 1, false));
        assertEquals(List.of("stop 1", "1 PRUNED", "continue 0"), happens(report(0, 1, 1, false)));
    }

    @Test
    void aTrialWhoseTaskWasLostAtItsRungStartsAgainOnlyWhenItIsPromoted() {
        start(rules(2, 2, new Pruning.Halving(4, 1, 2, Pace.LOCKSTEP), RetryRule.NONE));
        happens(report(0, 1, 9, false));
        assertEquals(List.of(), happens(new Event.TrialFailed(0, 1, Event.Failure.LOST, "node died", 0)));
        assertEquals(List.of("stop 1", "1 PRUNED", "start 0 run 2 attempt 2 from 0"), happens(report(1, 1, 1, false)));
        assertEquals(
                List.of("continue 0"),
                happens(new Event.TrialReported(0, 2, 1, 9, false, 0)),
                "the repeated iteration changes nothing");
    }

    @Test
    void retriesFromTheCheckpointAfterThePause() {
        RetryRule retry = new RetryRule(1, List.of(), SECOND, 2, 0, Long.MAX_VALUE);
        start(rules(1, 1, new Pruning.None(), retry));
        happens(report(0, 1, 1, true));
        happens(report(0, 2, 1, false));
        assertEquals(List.of(), happens(new Event.TrialFailed(0, 1, Event.Failure.THREW, "boom", SECOND)));
        assertEquals(OptionalLong.of(2 * SECOND), state.nextWakeNanos());
        assertEquals(List.of(), happens(new Event.Ticked(2 * SECOND - 1)));
        assertEquals(List.of("start 0 run 2 attempt 2 from 1"), happens(new Event.Ticked(2 * SECOND)));
        assertEquals(
                List.of("0 FAILED", "finish ALL_ENDED"),
                happens(new Event.TrialFailed(0, 2, Event.Failure.THREW, "boom", 3 * SECOND)));
    }

    @Test
    void aTrialThatComputesTooLongIsStoppedAndWaitsDoNotCount() {
        start(new SweepRules(
                2,
                2,
                policy(new Pruning.Halving(4, 1, 2, Pace.LOCKSTEP)),
                RetryRule.NONE,
                limits(OptionalLong.of(SECOND), 64)));
        happens(new Event.TrialBegan(0, 1, 0));
        happens(report(0, 1, 1, false));
        assertEquals(List.of(), happens(new Event.Ticked(100 * SECOND)), "it waits, and the other has not begun");
        happens(new Event.TrialBegan(1, 1, 100 * SECOND));
        assertEquals(List.of("stop 1", "1 TIMED_OUT", "continue 0"), happens(new Event.Ticked(101 * SECOND)));
    }

    @Test
    void stoppingCancelsWhatHasNotEnded() {
        start(rules(2, 1, new Pruning.None(), RetryRule.NONE));
        assertEquals(
                List.of("stop 0", "0 CANCELLED", "1 CANCELLED", "finish STOP_REQUESTED"),
                happens(new Event.StopRequested(0)));
        assertEquals(List.of(), happens(new Event.StopRequested(0)));
    }

    @Test
    void asynchronousHalvingPromotesFromTheHighestRungFirst() {
        start(rules(4, 1, new Pruning.Halving(4, 1, 2, Pace.ASYNCHRONOUS), RetryRule.NONE));
        assertEquals(List.of("start 1 run 1 attempt 1 from 0", "pause 0"), happens(report(0, 1, 5, true)));
        assertEquals(List.of("start 0 run 2 attempt 1 from 1", "pause 1"), happens(report(1, 1, 1, true)));
    }

    @Test
    void moreConcurrencyStartsMoreAtOnce() {
        start(rules(3, 1, new Pruning.None(), RetryRule.NONE));
        assertEquals(
                List.of("start 1 run 1 attempt 1 from 0", "start 2 run 1 attempt 1 from 0"),
                happens(new Event.Resized(3, 0)));
    }

    @Test
    void medianStopsWhoIsStrictlyWorseThanHalfOfTheCompleted() {
        start(rules(3, 3, new Pruning.Median(2, 2), RetryRule.NONE));
        for (int trial = 0; trial < 2; trial++) {
            happens(report(trial, 1, trial, false));
            happens(report(trial, 2, trial, false));
            happens(new Event.TrialEnded(trial, 1, 0));
        }
        assertEquals(List.of("continue 2"), happens(report(2, 1, 0.4, false)), "within the grace");
        assertEquals(
                List.of("stop 2", "2 PRUNED", "finish ALL_ENDED"),
                happens(report(2, 2, 0.4, false)),
                "0.5 is the median");
    }

    private void start(int trials, int concurrency, Scheduler scheduler) {
        start(new SweepRules(trials, concurrency, policy(scheduler), RetryRule.NONE, limits(OptionalLong.empty(), 64)));
    }

    @Test
    void eagerHalvingWaitsOnlyWhileAnotherTrialCouldChangeTheDecision() {
        start(4, 4, Scheduler.asha(4, 1, 2).eager());
        assertEquals(List.of(), happens(report(1, 1, 5, false)));
        assertEquals(List.of(), happens(report(2, 1, 4, false)));
        // Two of the four continue. Whatever trial 0 reports, trial 1 is one of them and trial 3 is not.
        assertEquals(List.of("stop 3", "3 PRUNED", "continue 1"), happens(report(3, 1, 3, false)));
        assertEquals(List.of("continue 0", "stop 2", "2 PRUNED"), happens(report(0, 1, 9, false)));
    }

    @Test
    void aCopyEndsTheTaskOfItsTrialAndRestartsIt() {
        start(2, 2, Scheduler.populationBased(3, 1, "rate"));
        happens(report(0, 1, 9, true));
        assertEquals(
                List.of("pause 1", "1 copies 0", "start 0 run 2 attempt 1 from 1", "start 1 run 2 attempt 1 from 1"),
                happens(report(1, 1, 1, true)));
    }

    @Test
    void ordersThatCannotBeCarriedOutAreRefused() {
        record Ordering(List<Order> orders) implements Scheduler {
            @Override
            public Decision afterReport(Standing trial, Standings sweep) {
                return Decision.WAIT;
            }

            @Override
            public List<Order> review(Standings sweep) {
                return orders;
            }
        }
        for (List<Scheduler.Order> orders : List.<List<Scheduler.Order>>of(
                List.of(new Scheduler.Order.Promote(1)),
                List.of(new Scheduler.Order.Stop(-1)),
                List.of(new Scheduler.Order.Stop(0), new Scheduler.Order.Promote(0)),
                List.of(new Scheduler.Order.Copy(0, 7, List.of(0.5))),
                List.of(new Scheduler.Order.Copy(0, -1, List.of(0.5))))) {
            start(2, 2, new Ordering(orders));
            var refusal = assertThrows(IllegalStateException.class, () -> happens(report(0, 1, 1, true)));
            assertTrue(refusal.getMessage().startsWith("The scheduler has"), refusal::getMessage);
        }
    }

    @Test
    void aSweepWhoseSearchEndsFinishesWithTheTrialsThatItHas() {
        state = SweepState.initial(rules(9, 2, new Pruning.None(), RetryRule.NONE), 1);
        happens(new Event.Opened(0));
        assertTrue(state.needsTrial());
        assertEquals(List.of("start 1 run 1 attempt 1 from 0"), happens(new Event.TrialsAdded(1, 0)));
        assertEquals(List.of("0 SILENT"), happens(new Event.TrialEnded(0, 1, 0)));
        assertEquals(List.of(), happens(new Event.SearchEnded(0)));
        assertEquals(List.of("1 SILENT", "finish ALL_ENDED"), happens(new Event.TrialEnded(1, 1, 0)));
    }

    @Test
    void rungsStandBelowTheLastIteration() {
        assertEquals(List.of(1, 4, 16), new Pruning.Halving(20, 1, 4, Pace.LOCKSTEP).rungs());
        assertEquals(List.of(2, 6), new Pruning.Halving(18, 2, 3, Pace.LOCKSTEP).rungs());
        assertThrows(IllegalArgumentException.class, () -> new Pruning.Halving(1, 2, 3, Pace.LOCKSTEP));
    }

    @Test
    void aTrialLeavesDrainedNodesWithinItsFirstAttempt() {
        start(rules(2, 1, new Pruning.None(), RetryRule.NONE));
        assertEquals(
                List.of("pause 0", "start 0 run 2 attempt 1 from 1"),
                happens(new Event.TrialMoving(new Event.TrialReported(0, 1, 1, 1, true, 0))));
        assertEquals(List.of(), happens(new Event.TrialEnded(0, 1, 0)));
        for (int run = 2; run <= 5; run++)
            assertEquals(
                    List.of("start 0 run " + (run + 1) + " attempt 1 from 1"),
                    happens(new Event.TrialFailed(0, run, Event.Failure.DRAINED, "its node has left", 0)));
        assertEquals(
                List.of("stop 0", "0 COMPLETED", "start 1 run 1 attempt 1 from 0"),
                happens(new Event.TrialMoving(new Event.TrialReported(0, 6, 2, 1, true, true, 0))));
    }
}
