package io.mobula.core.control;

import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import io.mobula.core.message.PushId;
import java.util.List;

/** An event that the control log sends to the processes. Each gets the deaths of the processes that it follows (CTL-22). */
public sealed interface ControlEvent {
    record Viewed(ClusterView view) implements ControlEvent {}

    /**
     * A process has died (REF-6, TASK-6).
     *
     * @param index number of the death in the log. Deaths come in this order, except one that had happened before the listener followed the process
     * @param ran for an executor that did not stop normally: pushes whose bodies may have caused the death
     */
    record Died(long index, ProcessId process, Cause cause, String detail, List<PushId> ran) implements ControlEvent {
        public Died {
            ran = List.copyOf(ran);
        }

        public Died(long index, ProcessId process, Cause cause, String detail) {
            this(index, process, cause, detail, List.of());
        }

        /** About the most bytes that it takes in a message. */
        long bytes() {
            return 32 + 3L * detail.length() + 40L * ran.size();
        }
    }

    /**
     * The processes that are known to be dead, and whose deaths need no handling. It is the first event, and comes before the process sends or receives any message. It comes again when the process
     * forgets old deaths (CTL-17), and then replaces all that were known.
     *
     * @param last number of the last of these deaths
     */
    record EarlierDeaths(long last, ProcessSet processes) implements ControlEvent {
        public static final EarlierDeaths NONE = new EarlierDeaths(0, ProcessSet.EMPTY);
    }

    /** The listener has got all deaths up to this number that concern it. It is also the last event of each batch with a death, or with a newly followed process. */
    record HeardUpTo(long index) implements ControlEvent {}

    /** The deaths up to this one are settled (REF-8). */
    record Settled(long index) implements ControlEvent {}

    /** Actors and placement groups have changed. Follows the deaths that caused the changes. */
    record Directed(DirectoryChange change) implements ControlEvent {}

    enum Cause {
        /** The node was silent for too long. Its process may still have been alive. */
        UNREACHABLE,
        /** A new process with the same node name has joined. */
        RESTARTED,
        /** The process has left the cluster normally. */
        LEFT,
        /** No node has had a session with the driver for longer than the allowed time. */
        SESSION_LOST,
        /** The process of the executor or node ended unexpectedly. */
        CRASHED,
        /** The executor ran out of memory; {@code ran} contains the task that used it up. */
        OUT_OF_MEMORY,
        /** The executor ended, but no task is known to have caused it. It costs no task an attempt. */
        BLAMELESS
    }
}
