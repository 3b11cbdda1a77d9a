package io.mobula.trigger.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.mobula.run.log.RunSummary.State;
import io.mobula.trigger.Backfill.Only;
import io.mobula.trigger.BackfillStatus;
import io.mobula.trigger.exec.BackfillRules.Decision;
import io.mobula.trigger.exec.BackfillRules.Latest;
import io.mobula.trigger.log.BackfillItems;
import io.mobula.trigger.log.BackfillPlan;
import io.mobula.trigger.log.BackfillProgress;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BackfillRulesTest {
    private static final BackfillItems ITEMS = new BackfillItems.Partitions(
            IntStream.range(0, 12).mapToObj(i -> "p" + i).toList());
    private static final BackfillPlan PLAN = plan(Only.ALL);

    private static BackfillPlan plan(Only only) {
        return new BackfillPlan("w", "null", ITEMS, 12, only, 1);
    }

    private static Decision decide(Only only, Latest latest) {
        return BackfillRules.decide(plan(only), Optional.of(latest));
    }

    /** The progress after runs with these ends, or fewer if the backfill gives up. */
    private static BackfillProgress after(State first, State others) {
        BackfillProgress progress = BackfillProgress.at(ITEMS.start());
        for (State end = first; BackfillRules.nextItem(PLAN, progress).isPresent(); end = others)
            progress = progress.started(BackfillRules.nextItem(PLAN, progress).orElseThrow(), "r")
                    .finished("r", end);
        return progress;
    }

    @ParameterizedTest
    @CsvSource({
        "ALL, START, START, START",
        "MISSING, START, LEAVE_OUT, LEAVE_OUT",
        "FAILED, LEAVE_OUT, LEAVE_OUT, START",
        "MISSING_OR_FAILED, START, LEAVE_OUT, START"
    })
    void theChoiceOfTheUserDecidesAboutOldRuns(Only only, Decision missing, Decision succeeded, Decision failed) {
        BooleanSupplier notAsked = () -> fail("The input of an old run does not matter");
        assertEquals(missing, BackfillRules.decide(plan(only), Optional.empty()));
        assertEquals(succeeded, decide(only, new Latest(State.SUCCEEDED, false, notAsked)));
        assertEquals(failed, decide(only, new Latest(State.FAILED, false, notAsked)));
        assertEquals(failed, decide(only, new Latest(State.CANCELLED, false, notAsked)));
    }

    @ParameterizedTest
    @EnumSource
    void aRunUnderWayIsSharedOrAwaited(Only only) {
        assertEquals(Decision.SHARE, decide(only, new Latest(State.RUNNING, false, () -> true)));
        assertEquals(Decision.AWAIT, decide(only, new Latest(State.PAUSED, false, () -> false)));
        assertEquals(Decision.AWAIT, decide(only, new Latest(State.CANCELLING, false, () -> true)));
    }

    @Test
    void anItemWhoseRunHasEndedSinceTheStartIsNeverLeftOut() {
        assertEquals(Decision.SHARE, decide(Only.MISSING, new Latest(State.SUCCEEDED, true, () -> true)));
        assertEquals(Decision.START, decide(Only.MISSING, new Latest(State.SUCCEEDED, true, () -> false)));
        assertEquals(Decision.START, decide(Only.FAILED, new Latest(State.FAILED, true, () -> true)));
    }

    @Test
    void aBackfillGivesUpAfterTenFailuresWithoutASuccess() {
        BackfillProgress end = BackfillRules.end(PLAN, after(State.FAILED, State.FAILED), "");
        assertEquals(new BackfillProgress.Counts(0, 10, 0), end.counts());
        assertEquals(BackfillStatus.State.FAILED, end.state());
        assertTrue(end.note().startsWith("It has stopped"), end.note());
    }

    @Test
    void afterOneSuccessAllItemsGetTheirRuns() {
        BackfillProgress end = BackfillRules.end(PLAN, after(State.SUCCEEDED, State.CANCELLED), " --project p");
        assertEquals(new BackfillProgress.Counts(1, 11, 0), end.counts());
        assertEquals(BackfillStatus.State.FAILED, end.state());
        assertTrue(end.note().startsWith("`mobula runs list w --state failed --project p`"), end.note());
        assertEquals(
                BackfillStatus.State.SUCCEEDED,
                BackfillRules.end(PLAN, after(State.SUCCEEDED, State.SUCCEEDED), "")
                        .state());
    }

    @Test
    void cancellingNeverChangesAnEnd() {
        BackfillProgress running = BackfillProgress.at(3);
        assertEquals(BackfillStatus.State.CANCELLED, running.cancelled().state());
        BackfillProgress ended = BackfillRules.end(PLAN, running, "");
        assertEquals(ended, ended.cancelled());
    }
}
