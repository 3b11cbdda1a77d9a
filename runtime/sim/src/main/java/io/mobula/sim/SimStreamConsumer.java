package io.mobula.sim;

import io.mobula.core.id.RefKey;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.core.object.RefEvent;
import io.mobula.core.owner.OwnedStream;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.TaskEvent;

/** Consumes a simulated stream: takes each element after a delay, checks it, and releases it. */
final class SimStreamConsumer {
    /** The number of elements by which a producer may be ahead. */
    static final int BUFFER = 3;

    private final SimProcess process;
    private final SimWorld world;
    private final Script script;
    private long next;

    SimStreamConsumer(SimProcess process, SimWorld world, Script script) {
        this.process = process;
        this.world = world;
        this.script = script;
    }

    /** Turns a task into a stream with a new consumer. */
    static OwnedStream of(OwnedTask task, Outcome[] dependencies, SimProcess process, SimWorld world) {
        return new OwnedStream(
                task.owner,
                task.number,
                task.id,
                task.job,
                task.options,
                task.work,
                task.refs,
                task.refs,
                dependencies,
                task.deadlineNanos,
                task.turn,
                task.cell,
                ((SimResult) task.cell).isRouted() ? OwnedStream.Replay.NEVER : OwnedStream.Replay.CONTINUE,
                new SimStreamConsumer(process, world, (Script) task.work));
    }

    /** Checks that elements arrive once, in order and with the right values (STR-2), and takes this one later. */
    void arrived(OwnedStream stream, long index, Outcome outcome, long takenAfterNanos) {
        if (index != next)
            throw new IllegalStateException("STR-2: " + stream + " has " + next + " elements, and " + index + " came");
        if (SimValue.of(outcome) != script.element(index))
            throw new IllegalStateException("STR-2: element " + index + " of " + stream + " is another's");
        next++;
        ((SimResult) stream.cell).hasElements = true;
        RefKey element = stream.element(index);
        process.core().refs().accept(new RefEvent.Escaped(element));
        process.core().refs().accept(new RefEvent.Sealed(element, outcome));
        process.later(takenAfterNanos, "takes element " + index + " of " + stream, () -> take(stream, index, outcome));
    }

    private void take(OwnedStream stream, long index, Outcome outcome) {
        process.core().tasks().tell(new TaskEvent.ElementsTaken(stream.number, index + 1));
        RefKey element = stream.element(index);
        if (outcome.refsInside().isEmpty()) {
            process.core().refs().accept(new RefEvent.LocalHoldDropped(element));
            return;
        }
        RefKey inside = outcome.refsInside().getFirst();
        process.reader().look(inside, seen -> {
            check(inside, seen);
            process.core().refs().accept(new RefEvent.LocalHoldDropped(element));
        });
    }

    /** Checks that a ref inside a live element is alive too, unless its owner died (STR-5). */
    private void check(RefKey inside, Outcome seen) {
        switch (seen) {
            case Outcome.Failed(Failure.OwnerDied _) -> {
                if (!world.control().isDead(inside.owner()))
                    throw new IllegalStateException(inside + " is OWNER_DIED and its owner lives");
            }
            case Outcome.Failed(Failure.Freed _) ->
                throw new IllegalStateException("STR-5: " + inside + " was freed inside an element");
            case Outcome.Failed _, Outcome.Inline _, Outcome.Stored _ -> {}
        }
    }

    /** Checks that a successful stream has delivered all its elements (STR-6). */
    void ended(OwnedStream stream, Outcome outcome) {
        if (!(outcome instanceof Outcome.Failed) && next != script.elements())
            throw new IllegalStateException("STR-6: " + stream + " ended well with " + next + " elements");
    }
}
