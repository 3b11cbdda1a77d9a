package io.mobula.core.owner;

import io.mobula.core.InvariantViolation;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Message;
import io.mobula.core.owner.OwnedTask.State;
import org.jspecify.annotations.Nullable;

/** The owner's rules for the elements of streams: which are accepted, and what their host is told (STR-2 … STR-4). */
record StreamElements(TaskEffects out) {
    /** Tells the host of a repeated push which elements the consumer has already, so that they are not sent again (STR-4). */
    void pushedAgain(OwnedStream stream, ProcessId host) {
        switch (stream.replay) {
            case CONTINUE, NEVER -> {
                if (stream.delivered > 0) out.send(host, standing(stream));
            }
            case RESTART -> {
                stream.delivered = 0;
                out.shell().restartElements(stream);
            }
        }
    }

    private static Message.Taken standing(OwnedStream stream) {
        return new Message.Taken(stream.number, stream.push, stream.taken, stream.delivered);
    }

    /** Accepts the next element of a stream. Drops elements of old or cancelled pushes, and elements that an earlier push has delivered (STR-2). */
    void arrived(@Nullable OwnedTask task, ProcessId from, Message.Emit emit) {
        if (task == null || task.state != State.PUSHED || !OwnerTasks.isCurrent(task, from, emit.push())) {
            out.dropElement(from, emit);
            return;
        }
        if (!(task instanceof OwnedStream stream))
            throw new InvariantViolation("STR-1", task + " is not a stream, but sent an element");
        if (emit.index() > stream.delivered)
            throw new InvariantViolation(
                    "STR-2",
                    "element " + emit.index() + " of " + task + " arrived, but " + stream.delivered + " is next");
        if (emit.index() < stream.delivered) {
            out.dropElement(from, emit);
            return;
        }
        stream.delivered++;
        out.element(stream, from, emit);
    }

    void taken(@Nullable OwnedTask task, long upTo) {
        if (!(task instanceof OwnedStream stream)) return;
        stream.taken = Math.max(stream.taken, Math.min(upTo, stream.delivered));
        if (stream.state == State.PUSHED && stream.host != null) out.send(stream.host, standing(stream));
    }
}
