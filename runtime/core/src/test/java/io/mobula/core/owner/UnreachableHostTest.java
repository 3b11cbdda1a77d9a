package io.mobula.core.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.message.Message;
import org.junit.jupiter.api.Test;

/** Tests tasks that were pushed to a host that their owner cannot reach (TASK-12). */
class UnreachableHostTest extends OwnerTasksFixture {
    private static final TaskEvent OUT_OF_REACH = new TaskEvent.HostOutOfReach(ONE, SHAPE.number());

    private void endsElsewhere() {
        OwnedTask task = pushed(1, RetryRule.NONE);
        tasks.handle(OUT_OF_REACH);
        tasks.handle(OUT_OF_REACH);
        expect("cancel 1 push 1", "queue 1");
        tasks.handle(new TaskEvent.Assigned(task, TWO));
        result(TWO, 1, 2, VALUE);
        expect("push 1 to node-2.1 attempt 2 push 2", "ack OK", "ended at node-2.1", "complete 1 value");
        assertEquals(1, tasks.size(), "the first host still has to answer");
    }

    @Test
    void theLateResultOfAMovedTaskOnlyReturnsItsCredit() {
        endsElsewhere();
        result(ONE, 1, 1, VALUE);
        expect("ack STALE", "ended at node-1.1");
        assertEquals(0, tasks.size());
    }

    @Test
    void theLateRefusalOfAMovedTaskDoesNotQueueItAgain() {
        endsElsewhere();
        tasks.handle(new TaskEvent.RefusedArrived(ONE, new Message.Refused(1, 1, Message.Refused.Reason.DRAINING)));
        expect("refused push 1", "ended at node-1.1");
        assertEquals(0, tasks.size());
    }

    @Test
    void aTaskReturnsToItsFirstHostOnlyAfterThatHasAnswered() {
        OwnedTask task = pushed(1, RetryRule.NONE);
        tasks.handle(OUT_OF_REACH);
        tasks.handle(new TaskEvent.Assigned(task, ONE));
        expect("cancel 1 push 1", "queue 1", "credit unused");
        result(ONE, 1, 1, VALUE);
        tasks.handle(new TaskEvent.Assigned(task, ONE));
        expect("ack STALE", "ended at node-1.1", "queue 1", "push 1 to node-1.1 attempt 2 push 2");
    }

    @Test
    void aDeadHostNeedNotAnswer() {
        endsElsewhere();
        tasks.handle(died(ONE));
        expect();
        assertEquals(0, tasks.size());
    }

    @Test
    void aTaskThatMustNotRunTwiceWaitsForItsHost() {
        pushed(0, RetryRule.NONE);
        tasks.handle(OUT_OF_REACH);
        expect();
        result(ONE, 1, 1, VALUE);
        expect("ack OK", "ended at node-1.1", "complete 1 value");
    }

    @Test
    void tasksOfOtherHostsAndShapesStay() {
        pushed(3, RetryRule.NONE);
        tasks.handle(new TaskEvent.HostOutOfReach(TWO, SHAPE.number()));
        tasks.handle(new TaskEvent.HostOutOfReach(ONE, SHAPE.number() + 1));
        expect();
    }
}
