package io.mobula.process;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Message;
import io.mobula.core.owner.FailedFetch;
import java.util.function.BooleanSupplier;

/** Sends messages to other processes. */
public interface Links {
    /** For an embedded node, which has no other processes. */
    Links NONE = new Links() {
        @Override
        public boolean send(ProcessId to, Message message) {
            throw new IllegalStateException("an embedded node has no connection to " + to);
        }

        @Override
        public boolean await(ProcessId peer, BooleanSupplier done, long deadlineNanos) {
            return false;
        }
    };

    /**
     * Sends a message. Messages arrive in order and exactly once while both processes live. Never blocks for long.
     *
     * @return false if {@code to} is known to be dead, so that the message will not arrive
     */
    boolean send(ProcessId to, Message message);

    /** Writes the messages for an owner now. Otherwise they may wait a moment for further ones. Never blocks. */
    default void flushTo(ProcessId owner) {}

    /**
     * Reads messages from {@code peer} on this thread until {@code done} holds.
     *
     * @return false if there is no connection to the peer, or at the deadline
     */
    boolean await(ProcessId peer, BooleanSupplier done, long deadlineNanos) throws InterruptedException;

    /** Whether this process has heard of the peer's death. */
    default boolean isDead(ProcessId peer) {
        return false;
    }

    /** Reports that a host is asked to repeat a fetch that has failed. */
    default void fetchRepeated(FailedFetch failed) {}
}
