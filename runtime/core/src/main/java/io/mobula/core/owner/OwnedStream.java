package io.mobula.core.owner;

import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.id.TaskId;
import io.mobula.core.id.TaskId.ObjectKind;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Work;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A task whose body emits elements, at its owner (STR-*). This is a class of its own so that other tasks do not need its fields. */
public final class OwnedStream extends OwnedTask {
    /** The handling of the elements received so far when the task is pushed again. */
    public enum Replay {
        /** They are kept, and only the missing ones are sent. */
        CONTINUE,
        /** They are dropped, because all elements have to come from the same push. */
        RESTART,
        /** The call is not sent again, because another run may deliver other elements. */
        NEVER
    }

    /** The queue of elements, for the process around the core. The core does not use it. */
    public final Object elements;

    final Replay replay;
    /** Number of elements received in order and passed on to {@link #elements}. */
    long delivered;
    /** Number of elements that the consumer has taken; at most {@link #delivered}. */
    long taken;

    public OwnedStream(
            ProcessId owner,
            long number,
            TaskId id,
            ProcessId job,
            TaskOptions options,
            Work work,
            List<RefKey> refs,
            List<RefKey> dependencyRefs,
            @Nullable Outcome[] dependencies,
            long deadlineNanos,
            long turn,
            Object cell,
            Replay replay,
            Object elements) {
        super(owner, number, id, job, options, work, refs, dependencyRefs, dependencies, deadlineNanos, turn, cell);
        this.replay = replay;
        this.elements = elements;
    }

    /** The ref of the element with this index. */
    public RefKey element(long index) {
        return new RefKey(id.object(ObjectKind.ELEMENT, index), owner, number);
    }
}
