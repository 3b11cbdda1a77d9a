package io.mobula.core.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Lifetime;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Precedence;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how an owner handles lost arguments and recomputed values (TASK-8, REF-11). */
class OwnerRecoveryTest extends OwnerTasksFixture {
    private static final RefKey MINE = ref(SELF, 40);
    private static final RefKey LOST = ref(ONE, 41);

    private static RefKey ref(ProcessId owner, long number) {
        return new RefKey(TaskId.root(owner).child(number, 0).object(TaskId.ObjectKind.RESULT, 0), owner, number);
    }

    /** A task with these dependencies and captured refs, which fails at node 2 because the owner of LOST has died. */
    private OwnedTask failedOnDeadRef(int maxRetries, List<RefKey> needs, List<RefKey> refs) {
        OwnedTask like = task(maxRetries, RetryRule.NONE);
        Outcome[] values = needs.stream()
                .map(need -> new Outcome.Inline(new EmptyWork(), List.of(LOST)))
                .toArray(Outcome[]::new);
        var task = new OwnedTask(
                SELF, like.number, like.id, SELF, like.options, like.work, refs, needs, values, Long.MAX_VALUE, 0, "");
        tasks.handle(new TaskEvent.Submitted(task));
        tasks.handle(new TaskEvent.Assigned(task, TWO));
        orders.clear();
        result(TWO, 1, 1, new Outcome.Failed(new Failure.OwnerDied(LOST)));
        return task;
    }

    @Test
    void aTaskThatFailsOnADeadRefRerunsAfterItsArgumentIsRecomputed() {
        OwnedTask task = failedOnDeadRef(1, List.of(MINE), List.of(MINE));
        expect("ack STALE", "ended at node-2.1", "resolve anew 1[0]");
        tasks.handle(new TaskEvent.DependencyEnded(1, 0, VALUE));
        tasks.handle(new TaskEvent.Assigned(task, TWO));
        expect("queue 1", "push 1 to node-2.1 attempt 2 push 2");
        result(TWO, 1, 2, new Outcome.Failed(new Failure.OwnerDied(LOST)));
        expect("ack OK", "ended at node-2.1", "complete 1 OwnerDied");
    }

    /** The body handles a ref whose value is a failure, but cannot run while the ref has no outcome. */
    @Test
    void aRefThatWasOnlyCapturedIsAwaitedToo() {
        failedOnDeadRef(3, List.of(), List.of(MINE, LOST));
        expect("ack STALE", "ended at node-2.1", "resolve anew 1[1]");
        tasks.handle(new TaskEvent.DependencyEnded(1, 1, THROWN));
        expect("queue 1");
    }

    @Test
    void aRefThatIsGoneForGoodIsTheTasksFailure() {
        failedOnDeadRef(3, List.of(), List.of(LOST));
        orders.clear();
        tasks.handle(new TaskEvent.DependencyEnded(1, 0, new Outcome.Failed(new Failure.OwnerDied(LOST))));
        expect("complete 1 OwnerDied");
    }

    @Test
    void aRefInsideAnotherOwnersValueIsNotRequestedRepeatedly() {
        failedOnDeadRef(3, List.of(ref(TWO, 42)), List.of());
        expect("ack STALE", "ended at node-2.1", "complete 1 OwnerDied");
    }

    @Test
    void aPushNamesReplacementRefs() {
        RefKey replacement = ref(TWO, 43);
        tasks.handle(new TaskEvent.RefReplaced(LOST, Optional.of(replacement)));
        OwnedTask task = failedOnDeadRef(3, List.of(LOST), List.of(MINE, LOST));
        assertEquals(List.of(MINE, replacement), task.currentRefs());
        assertEquals(replacement, task.dependencies().getFirst().ref());
    }

    /** A task with one stored argument. */
    private OwnedTask taskWithArgument(Outcome argument) {
        return taskWithArgument(argument, RetryRule.NONE);
    }

    private OwnedTask taskWithArgument(Outcome argument, RetryRule rule) {
        var options = new TaskOptions("t", SHAPE, 3, rule, Precedence.NORMAL, Lifetime.JOB);
        long number = ++numbers;
        OwnedTask task = new OwnedTask(
                SELF,
                number,
                TaskId.root(SELF).child(number, 0),
                SELF,
                options,
                new EmptyWork(),
                List.of(ARGUMENT),
                List.of(ARGUMENT),
                new Outcome[] {argument},
                Long.MAX_VALUE,
                0,
                "");
        tasks.handle(new TaskEvent.Submitted(task));
        return task;
    }

    @Test
    void aStoredResultIsRememberedBeforeItIsAcknowledged() {
        pushed(3, RetryRule.NONE);
        result(ONE, 1, 1, storedAt(ONE));
        expect("remember 1", "ack OK", "ended at node-1.1", "complete 1 value");
    }

    @Test
    void aQueuedTaskWaitsAgainWhenItsArgumentIsLost() {
        OwnedTask task = taskWithArgument(storedAt(ONE));
        expect("queue 1");
        tasks.handle(died(ONE));
        expect("resolve 1[0] not at node-1.1");
        tasks.handle(new TaskEvent.Assigned(task, TWO)); // from the queue it was in
        expect("credit unused");
        tasks.handle(new TaskEvent.DependencyEnded(1, 0, storedAt(TWO)));
        expect("queue 1");
        tasks.handle(new TaskEvent.Assigned(task, TWO));
        expect("push 1 to node-2.1 attempt 1 push 1");
    }

    @Test
    void anArgumentThatDiesBeforeTheNextAttemptIsDueHoldsItUp() {
        OwnedTask task = taskWithArgument(storedAt(TWO), new RetryRule(1, List.of(), 100, 1, 0, Long.MAX_VALUE));
        tasks.handle(new TaskEvent.Assigned(task, ONE));
        result(ONE, 1, 1, THROWN);
        orders.clear();
        tasks.handle(died(TWO));
        expect("resolve 1[0] not at node-2.1");
        tasks.handle(new TaskEvent.RetryDue(1, 2));
        expect();
        tasks.handle(new TaskEvent.DependencyEnded(1, 0, storedAt(ONE)));
        expect("queue 1");
    }

    @Test
    void aTaskWithAnArgumentOnADeadHostWaitsForANewCopy() {
        tasks.handle(died(ONE));
        taskWithArgument(storedAt(ONE));
        expect("resolve 1[0] not at node-1.1");
        tasks.handle(new TaskEvent.DependencyEnded(1, 0, THROWN));
        expect("complete 1 Application");
    }

    @Test
    void aPushThatFoundItsArgumentMissingGoesAgainAndCostsNoAttempt() {
        OwnedTask task = taskWithArgument(storedAt(ONE));
        tasks.handle(new TaskEvent.Assigned(task, TWO));
        orders.clear();
        missed(1);
        expect("refused push 1", "ended at node-2.1", "resolve 1[0] not at node-1.1");
        tasks.handle(new TaskEvent.DependencyEnded(1, 0, storedAt(TWO)));
        tasks.handle(new TaskEvent.Assigned(task, TWO));
        expect("queue 1", "push 1 to node-2.1 attempt 1 push 2");
    }

    private void missed(int push) {
        var refused = new Message.Refused(1, push, Message.Refused.Reason.ARGUMENT_MISSED, List.of(ARGUMENT));
        tasks.handle(new TaskEvent.RefusedArrived(TWO, refused));
    }

    @Test
    void anArgumentThatIsNeverFoundFailsTheTaskInTheEnd() {
        OwnedTask task = taskWithArgument(storedAt(ONE));
        for (int push = 1; push <= RecoveryState.MOST_MISSES; push++) {
            tasks.handle(new TaskEvent.Assigned(task, TWO));
            missed(push);
            tasks.handle(new TaskEvent.DependencyEnded(1, 0, storedAt(ONE)));
        }
        tasks.handle(new TaskEvent.Assigned(task, TWO));
        orders.clear();
        missed(RecoveryState.MOST_MISSES + 1);
        expect("refused push 17", "ended at node-2.1", "complete 1 CopyLost");
    }

    /** A task in its second attempt, because the value of the first was lost at node 1. */
    private OwnedTask madeAgain() {
        OwnedTask first = pushed(3, RetryRule.NONE);
        result(ONE, 1, 1, storedAt(ONE));
        OwnedTask again = first.copyForRerun().again(ONE, Optional.empty());
        tasks.handle(new TaskEvent.Submitted(again));
        tasks.handle(new TaskEvent.Assigned(again, ONE));
        orders.clear();
        return again;
    }

    @Test
    void aTaskThatIsMadeAgainIsItsNextAttemptWithAFreshPush() {
        OwnedTask first = pushed(3, RetryRule.NONE);
        result(ONE, 1, 1, storedAt(ONE));
        orders.clear();
        OwnedTask again = first.copyForRerun().again(ONE, Optional.empty());
        tasks.handle(new TaskEvent.Submitted(again));
        tasks.handle(new TaskEvent.Assigned(again, TWO));
        expect("queue 1", "push 1 to node-2.1 attempt 2 push 2");
        result(ONE, 1, 1, storedAt(ONE)); // a late result of the first run
        expect("ack STALE");
        result(TWO, 1, 2, VALUE); // small this time
        expect("remember 1", "ack OK", "ended at node-2.1", "complete 1 value");
    }

    @Test
    void aUserCannotCancelARerun() {
        madeAgain();
        tasks.handle(cancel(1));
        tasks.handle(new TaskEvent.GivenUp(1, new Failure.DeadlinePassed()));
        expect();
        tasks.handle(new TaskEvent.Closed());
        expect("cancel 1 push 2", "complete 1 JobEnded");
        result(ONE, 1, 2, VALUE);
        expect("ack STALE", "ended at node-1.1", "remember 1");
    }

    @Test
    void anAbandonedRerunEndsOnceItsHostHasAnswered() {
        madeAgain();
        tasks.handle(new TaskEvent.Abandoned(1));
        tasks.handle(new TaskEvent.Abandoned(1));
        expect("cancel 1 push 2");
        result(ONE, 1, 2, VALUE);
        expect("ack STALE", "ended at node-1.1", "remember 1");
    }

    @Test
    void allRerunsShareTheRetryLimit() {
        OwnedTask task = madeAgain(); // attempt 2 of 4
        for (int attempt = 3; attempt <= 4; attempt++) {
            ProcessId host = ProcessId.node(5, attempt);
            tasks.handle(died(attempt == 3 ? ONE : ProcessId.node(5, 3)));
            tasks.handle(new TaskEvent.Assigned(task, host));
        }
        orders.clear();
        tasks.handle(died(ProcessId.node(5, 4)));
        expect("ended at node-5.4", "remember 1", "complete 1 RetriesExhausted");
    }
}
