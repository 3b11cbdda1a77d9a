package io.mobula.core.control;

import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import io.mobula.core.message.PushId;
import java.util.List;

/** An event that the control log sends to the processes. All get the deaths, in the order of the log. */
public sealed interface ControlEvent {
    record Viewed(ClusterView view) implements ControlEvent {}

    /**
     * A process has died (REF-6, TASK-6).
     *
     * @param index number of the death, starting at 1 without gaps
     * @param ran for an executor that did not stop normally: pushes whose bodies may have caused the death
     */
    record Died(long index, ProcessId process, Cause cause, String detail, List<PushId> ran) implements ControlEvent {
        public Died {
            ran = List.copyOf(ran);
        }

        public Died(long index, ProcessId process, Cause cause, String detail) {
            this(index, process, cause, detail, List.of());
        }
    }

    /**
     * The processes that died before the listener's process started, or so long ago that only their ids are kept. It is the first event, and comes before the process sends or receives any message.
     *
     * @param last number of the last of these deaths
     */
    record EarlierDeaths(long last, ProcessSet processes) implements ControlEvent {
        public static final EarlierDeaths NONE = new EarlierDeaths(0, ProcessSet.EMPTY);
    }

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
