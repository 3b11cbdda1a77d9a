package io.mobula.core.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.InvariantViolation;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Message;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how an owner pushes, retries, cancels and completes tasks (TASK-1, TASK-3, TASK-5, TASK-6, TASK-7). */
class OwnerTasksTest extends OwnerTasksFixture {
    @Test
    void aTaskIsPushedWhenItsDependenciesHaveEnded() {
        OwnedTask task = submitted(3, RetryRule.NONE, null, VALUE, null);
        expect();
        tasks.handle(new TaskEvent.DependencyEnded(1, 0, VALUE));
        tasks.handle(new TaskEvent.DependencyEnded(1, 0, VALUE)); // told twice
        expect();
        tasks.handle(new TaskEvent.DependencyEnded(1, 2, VALUE));
        expect("queue 1");
        tasks.handle(new TaskEvent.Assigned(task, ONE));
        expect("push 1 to node-1.1 attempt 1 push 1");
        result(ONE, 1, 1, VALUE);
        expect("ack OK", "ended at node-1.1", "complete 1 value");
        assertEquals(0, tasks.size());
    }

    @Test
    void aFailedDependencyIsTheTasksOwnFailure() {
        submitted(3, RetryRule.NONE, null, null);
        tasks.handle(new TaskEvent.DependencyEnded(1, 1, THROWN));
        expect("complete 1 Application");
        tasks.handle(new TaskEvent.DependencyEnded(1, 0, VALUE));
        expect();
    }

    @Test
    void aTaskIsSubmittedOnce() {
        OwnedTask task = submitted(3, RetryRule.NONE);
        assertThrows(InvariantViolation.class, () -> tasks.handle(new TaskEvent.Submitted(task)));
    }

    @Test
    void onlyTheCurrentPushsResultCounts() {
        pushed(3, RetryRule.NONE);
        result(ONE, 1, 2, VALUE);
        result(TWO, 1, 1, VALUE);
        result(ONE, 99, 1, VALUE); // forgotten long ago, or never known
        expect("ack STALE", "ack STALE", "ack STALE");
        result(ONE, 1, 1, VALUE);
        expect("ack OK", "ended at node-1.1", "complete 1 value");
        result(ONE, 1, 1, VALUE);
        expect("ack STALE");
    }

    @Test
    void aRefusalCostsNoAttempt() {
        OwnedTask task = pushed(0, RetryRule.NONE);
        tasks.handle(new TaskEvent.RefusedArrived(ONE, new Message.Refused(1, 1, Message.Refused.Reason.DRAINING)));
        expect("refused push 1", "ended at node-1.1", "queue 1");
        tasks.handle(new TaskEvent.RefusedArrived(ONE, new Message.Refused(1, 1, Message.Refused.Reason.DRAINING)));
        expect();
        tasks.handle(new TaskEvent.Assigned(task, TWO));
        expect("push 1 to node-2.1 attempt 1 push 2");
    }

    @Test
    void aDeathFailsExactlyThePushesThatNodeHad() {
        pushed(3, RetryRule.NONE);
        OwnedTask other = submitted(3, RetryRule.NONE);
        tasks.handle(new TaskEvent.Assigned(other, TWO));
        orders.clear();
        tasks.handle(died(ONE));
        expect("ended at node-1.1", "queue 1");
    }

    @Test
    void aTaskAssignedToAHostThatIsKnownToBeDeadIsQueuedAgain() {
        tasks.handle(new TaskEvent.EarlierDeaths(ProcessSet.EMPTY.with(ONE)));
        OwnedTask task = submitted(0, RetryRule.NONE);
        orders.clear();
        tasks.handle(new TaskEvent.Assigned(task, ONE));
        expect("queue 1");
    }

    @Test
    void systemRetriesAreLimited() {
        OwnedTask task = pushed(1, RetryRule.NONE);
        tasks.handle(died(ONE));
        tasks.handle(new TaskEvent.Assigned(task, TWO));
        expect("ended at node-1.1", "queue 1", "push 1 to node-2.1 attempt 2 push 2");
        tasks.handle(died(TWO));
        expect("ended at node-2.1", "complete 1 RetriesExhausted");
    }

    @Test
    void fiveSilentHostsCostNoRetry() {
        OwnedTask task = pushed(1, RetryRule.NONE);
        for (int host = 1; host <= 6; host++) {
            tasks.handle(fellSilent(ProcessId.node(host, 1)));
            tasks.handle(new TaskEvent.Assigned(task, ProcessId.node(host + 1, 1)));
            expect(
                    "ended at node-" + host + ".1",
                    "queue 1",
                    "push 1 to node-%1$d.1 attempt %1$d push %1$d".formatted(host + 1));
        }
        tasks.handle(fellSilent(ProcessId.node(7, 1)));
        expect("ended at node-7.1", "complete 1 RetriesExhausted");
    }

    @Test
    void aTaskWithoutRetriesDoesNotRunAgainAfterASilentHost() {
        pushed(0, RetryRule.NONE);
        tasks.handle(fellSilent(ONE));
        expect("ended at node-1.1", "complete 1 MayHaveRun");
    }

    private static TaskEvent fellSilent(ProcessId host) {
        return new TaskEvent.ProcessDied(host, "it was silent", List.of(), TaskEvent.Blame.UNCERTAIN);
    }

    @Test
    void aTaskLostThroughAnotherTasksFaultKeepsItsAttempt() {
        OwnedTask guilty = pushed(1, RetryRule.NONE);
        OwnedTask innocent = pushed(1, RetryRule.NONE);
        tasks.handle(diedOf(guilty, TaskEvent.Blame.SUSPECTED));
        expect("ended at node-1.1", "queue 1", "ended at node-1.1", "queue 2");
        tasks.handle(new TaskEvent.Assigned(guilty, TWO));
        tasks.handle(new TaskEvent.Assigned(innocent, TWO));
        expect("push 1 to node-2.1 attempt 2 push 2", "push 2 to node-2.1 attempt 1 push 2");
    }

    @Test
    void whereNoBodyIsToBlameNoneLosesAnAttempt() {
        OwnedTask task = pushed(1, RetryRule.NONE);
        tasks.handle(new TaskEvent.ProcessDied(ONE, "it stood still", List.of(), TaskEvent.Blame.NONE));
        tasks.handle(new TaskEvent.Assigned(task, TWO));
        expect("ended at node-1.1", "queue 1", "push 1 to node-2.1 attempt 1 push 2");
    }

    @Test
    void aTaskThatUsedUpTheMemoryIsNotRetried() {
        OwnedTask greedy = pushed(3, RetryRule.NONE);
        tasks.handle(diedOf(greedy, TaskEvent.Blame.OUT_OF_MEMORY));
        expect("ended at node-1.1", "complete 1 OutOfMemory");
    }

    @Test
    void aClosingProgramCountsNeitherCancelledTasksNorThoseOfDetachedActors() {
        pushed(0, RetryRule.NONE);
        OwnedTask cancelled = pushed(0, RetryRule.NONE);
        tasks.handle(new TaskEvent.GivenUp(cancelled.number, new Failure.Cancelled(), false));
        tasks.handle(new TaskEvent.Submitted(detached()));
        var counts = new ArrayList<Long>();
        tasks.handle(new TaskEvent.UnendedAsked(counts::add));
        assertEquals(List.of(1L), counts);
        orders.clear();
    }

    @Test
    void atMostOnceIsNeverPushedTwice() {
        pushed(0, RetryRule.NONE);
        tasks.handle(died(ONE));
        expect("ended at node-1.1", "complete 1 MayHaveRun");
    }

    @Test
    void nothingIsSentToADeadProcess() {
        OwnedTask task = submitted(0, RetryRule.NONE);
        tasks.handle(died(ONE));
        orders.clear();
        tasks.handle(new TaskEvent.Assigned(task, ONE));
        expect("queue 1");
        tasks.handle(new TaskEvent.Assigned(task, TWO));
        expect("push 1 to node-2.1 attempt 1 push 1");
    }

    @Test
    void aPushThatNeverLeftCostsNoAttempt() {
        unreachable.add(ONE);
        OwnedTask task = pushed(0, RetryRule.NONE);
        tasks.handle(died(ONE));
        expect("ended at node-1.1", "queue 1");
        tasks.handle(new TaskEvent.Assigned(task, TWO));
        expect("push 1 to node-2.1 attempt 1 push 2");
        tasks.handle(died(TWO));
        expect("ended at node-2.1", "complete 1 MayHaveRun");
    }

    @Test
    void failuresOfTheRulesTypeAreTriedAgainWithGrowingDelay() {
        var rule = new RetryRule(2, List.of("a.A"), 100, 3, 0, Long.MAX_VALUE);
        OwnedTask task = pushed(0, rule);
        result(ONE, 1, 1, THROWN);
        expect("ack STALE", "ended at node-1.1", "retry attempt 2 after 100");
        tasks.handle(new TaskEvent.RetryDue(1, 1)); // of an attempt long over
        expect();
        tasks.handle(new TaskEvent.RetryDue(1, 2));
        tasks.handle(new TaskEvent.Assigned(task, ONE));
        expect("queue 1", "push 1 to node-1.1 attempt 2 push 2");
        result(ONE, 1, 2, THROWN);
        expect("ack STALE", "ended at node-1.1", "retry attempt 3 after 300");
        tasks.handle(new TaskEvent.RetryDue(1, 3));
        tasks.handle(new TaskEvent.Assigned(task, ONE));
        orders.clear();
        result(ONE, 1, 3, THROWN);
        expect("ack OK", "ended at node-1.1", "complete 1 Application");
    }

    @Test
    void theTimeInAQueueCountsTowardsTheLimitOfRetries() {
        OwnedTask task = pushed(0, new RetryRule(9, List.of(), 100, 1, 0, 1_000_000));
        result(ONE, 1, 1, THROWN);
        tasks.handle(new TaskEvent.RetryDue(1, 2));
        clockNanos += 1_000_000;
        tasks.handle(new TaskEvent.Assigned(task, ONE));
        orders.clear();
        result(ONE, 1, 2, THROWN);
        expect("ack OK", "ended at node-1.1", "complete 1 Application");
    }

    @Test
    void otherFailuresAreNotTriedAgain() {
        pushed(3, new RetryRule(2, List.of("a.Z"), 100, 3, 0, Long.MAX_VALUE));
        result(ONE, 1, 1, THROWN);
        expect("ack OK", "ended at node-1.1", "complete 1 Application");
    }

    @Test
    void retriesOfTheApplicationCostNoneOfTheSystem() {
        OwnedTask task = pushed(1, new RetryRule(1, List.of(), 0, 1, 0, Long.MAX_VALUE));
        result(ONE, 1, 1, THROWN);
        tasks.handle(new TaskEvent.RetryDue(1, 2));
        tasks.handle(new TaskEvent.Assigned(task, ONE));
        orders.clear();
        tasks.handle(died(ONE));
        expect("ended at node-1.1", "queue 1");
    }

    @Test
    void aCancelEndsTheTaskForItsUserAndTheHostStillAnswers() {
        pushed(3, RetryRule.NONE);
        tasks.handle(cancel(1));
        expect("cancel 1 push 1", "complete 1 Cancelled");
        tasks.handle(cancel(1));
        expect();
        result(ONE, 1, 1, VALUE);
        expect("ack STALE", "ended at node-1.1");
        assertEquals(0, tasks.size());
    }

    @Test
    void aCancelledTaskEndsWithItsHostsDeathOrRefusal() {
        pushed(3, RetryRule.NONE);
        tasks.handle(cancel(1));
        orders.clear();
        tasks.handle(died(ONE));
        expect("ended at node-1.1");
        OwnedTask second = submitted(3, RetryRule.NONE);
        tasks.handle(new TaskEvent.Assigned(second, TWO));
        tasks.handle(cancel(2));
        orders.clear();
        tasks.handle(new TaskEvent.RefusedArrived(TWO, new Message.Refused(2, 1, Message.Refused.Reason.NO_CREDIT)));
        expect("refused push 1", "ended at node-2.1");
        assertEquals(0, tasks.size());
    }

    /** The host ends the calls itself: waiting ones before running ones. */
    @Test
    void aCallThatEndsWithItsActorIsNotCancelled() {
        pushed(0, RetryRule.NONE);
        var killed = new Failure.ActorDied(new ActorId(1, 1), ActorEnd.KILLED, "by test", Opaque.EMPTY, true);
        tasks.handle(new TaskEvent.GivenUp(1, killed));
        expect("complete 1 ActorDied");
        result(ONE, 1, 1, VALUE);
        expect("ack STALE", "ended at node-1.1");
    }

    @Test
    void aTaskCancelledBeforeItsPushIsNeverPushed() {
        submitted(3, RetryRule.NONE, (Outcome) null);
        OwnedTask queued = submitted(3, RetryRule.NONE);
        orders.clear();
        tasks.handle(cancel(1));
        tasks.handle(cancel(2));
        tasks.handle(new TaskEvent.Assigned(queued, ONE));
        expect("complete 1 Cancelled", "unqueue 2", "complete 2 Cancelled", "credit unused");
    }

    @Test
    void aRetryThatWaitsCanBeCancelled() {
        pushed(3, new RetryRule(1, List.of(), 100, 1, 0, Long.MAX_VALUE));
        result(ONE, 1, 1, THROWN);
        orders.clear();
        tasks.handle(cancel(1));
        tasks.handle(new TaskEvent.RetryDue(1, 2));
        expect("complete 1 Cancelled");
    }

    @Test
    void theEndOfTheSessionFailsUnfinishedTasks() {
        pushed(3, RetryRule.NONE);
        submitted(3, RetryRule.NONE, (Outcome) null);
        orders.clear();
        tasks.handle(new TaskEvent.Closed());
        expect("cancel 1 push 1", "complete 1 JobEnded", "complete 2 JobEnded");
        submitted(3, RetryRule.NONE); // by a thread that has not noticed yet
        expect("complete 3 JobEnded");
    }

    @Test
    void aTaskThatCannotBePlacedFails() {
        OwnedTask task = submitted(3, RetryRule.NONE);
        orders.clear();
        tasks.handle(new TaskEvent.Unplaceable(task, new Failure.Infeasible(Demand.NONE, "none")));
        expect("unqueue 1", "complete 1 Infeasible");
    }

    @Test
    void aCancelMaySpareTheChildren() {
        pushed(3, RetryRule.NONE);
        tasks.handle(new TaskEvent.GivenUp(1, new Failure.Cancelled(), true));
        expect("cancel 1 push 1 alone", "complete 1 Cancelled");
    }
}
