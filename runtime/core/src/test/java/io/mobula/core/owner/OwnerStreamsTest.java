package io.mobula.core.owner;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.InvariantViolation;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.Lifetime;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Precedence;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which stream elements an owner accepts (STR-2, STR-4). */
class OwnerStreamsTest extends OwnerTasksFixture {
    private OwnedStream stream(OwnedStream.Replay replay) {
        var options = new TaskOptions("s", SHAPE, 3, ONCE, Precedence.NORMAL, Lifetime.JOB);
        long number = ++numbers;
        var stream = new OwnedStream(
                SELF,
                number,
                TaskId.root(SELF).child(number, 0),
                SELF,
                options,
                new EmptyWork(),
                List.of(),
                List.of(),
                new Outcome[0],
                Long.MAX_VALUE,
                0,
                "",
                replay,
                "");
        tasks.handle(new TaskEvent.Submitted(stream));
        tasks.handle(new TaskEvent.Assigned(stream, ONE));
        orders.clear();
        return stream;
    }

    private void emit(ProcessId from, int push, long index) {
        tasks.handle(new TaskEvent.EmitArrived(from, new Message.Emit(1, push, index, VALUE)));
    }

    @Test
    void elementsAreAcceptedOnlyInOrderAndFromTheCurrentPush() {
        stream(OwnedStream.Replay.CONTINUE);
        emit(ONE, 1, 0);
        emit(ONE, 1, 0);
        emit(TWO, 1, 1);
        emit(ONE, 2, 1);
        emit(ONE, 1, 1);
        expect(
                "element 0 of push 1",
                "pass over 0 of push 1",
                "pass over 1 of push 1",
                "pass over 1 of push 2",
                "element 1 of push 1");
        assertThrows(InvariantViolation.class, () -> emit(ONE, 1, 3));
        tasks.handle(new TaskEvent.ElementsTaken(1, 2));
        expect("taken 2 of 2 for push 1");
        result(ONE, 1, 1, VALUE);
        expect("ack OK", "ended at node-1.1", "complete 1 value");
        emit(ONE, 1, 2);
        tasks.handle(new TaskEvent.ElementsTaken(1, 3));
        expect("pass over 2 of push 1");
    }

    @Test
    void elementsOfACancelledStreamArePassedOver() {
        stream(OwnedStream.Replay.CONTINUE);
        tasks.handle(cancel(1));
        orders.clear();
        emit(ONE, 1, 0);
        expect("pass over 0 of push 1");
        result(ONE, 1, 1, VALUE);
        expect("ack STALE", "ended at node-1.1");
    }

    @Test
    void anotherPushIsToldWhatTheConsumerHas() {
        OwnedStream stream = stream(OwnedStream.Replay.CONTINUE);
        for (int i = 0; i < 5; i++) emit(ONE, 1, i);
        tasks.handle(new TaskEvent.ElementsTaken(1, 2));
        orders.clear();
        firstLost = 4;
        tasks.handle(died(ONE));
        tasks.handle(new TaskEvent.ElementsTaken(1, 3)); // by then it is nowhere
        expect("ended at node-1.1", "queue 1");
        tasks.handle(new TaskEvent.Assigned(stream, TWO));
        expect("push 1 to node-2.1 attempt 2 push 2", "taken 3 of 4 for push 2");
        emit(TWO, 2, 3);
        emit(TWO, 2, 4);
        expect("pass over 3 of push 2", "element 4 of push 2");
    }

    @Test
    void severalResultsAreAllOfOnePush() {
        OwnedStream stream = stream(OwnedStream.Replay.RESTART);
        emit(ONE, 1, 0);
        result(ONE, 1, 1, THROWN);
        tasks.handle(new TaskEvent.RetryDue(1, 2));
        orders.clear();
        tasks.handle(new TaskEvent.Assigned(stream, ONE));
        expect("push 1 to node-1.1 attempt 2 push 2", "anew");
        emit(ONE, 2, 0);
        expect("element 0 of push 2");
    }

    @Test
    void onlyAStreamEmits() {
        pushed(3, RetryRule.NONE);
        assertThrows(InvariantViolation.class, () -> emit(ONE, 1, 0));
    }
}
