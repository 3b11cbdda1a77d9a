package io.mobula.call;

import io.mobula.system.LazyLogger;
import java.io.IOException;
import org.slf4j.Logger;

/**
 * Lets the idle connection of a session give up its thread (SES-7).
 *
 * <p>No wake-up is lost: a thread that brings work makes it visible and then calls {@link Wire#unpark}; the thread that
 * parks does so and then looks for work.
 */
record Parking(SocketSession session, IdleWires idle) {
    private static final Logger LOG = LazyLogger.of(Parking.class);

    /** The longest time that the connection's thread should sleep before it calls {@link #tryPark}. */
    long patienceNanos() {
        return session.silence.parkAfter().toNanos();
    }

    /**
     * Parks the connection if no frame has moved for a while. Called by the connection's thread, without a role.
     *
     * @param onResume starts another thread for the connection; may be called before this method returns
     * @return whether the calling thread must leave the connection
     */
    boolean tryPark(Wire wire, Runnable onResume) {
        long frames = session.frameCount();
        if (wire.idleNanos(frames) < patienceNanos() || hasWork(wire, frames) || !session.reading.tryLock())
            return false;
        try {
            if (wire.hasUnread()) return false;
            wire.park(idle, () -> onInput(wire), onResume);
        } catch (IOException e) {
            LOG.debug("The connection with {} keeps its thread: {}", session.peer(), e.toString());
            return false;
        } finally {
            session.releaseReading();
        }
        if (hasWork(wire, frames)) wire.unpark();
        return true;
    }

    private boolean hasWork(Wire wire, long frames) {
        return !wire.takesWrites() || session.isDirty() || session.inbound.owesAck() || session.frameCount() != frames;
    }

    /** Takes signs of life on the thread of {@link IdleWires}. Anything else needs the connection's own thread. */
    private void onInput(Wire wire) {
        if (!wire.isParked()) return;
        boolean handled = false;
        if (session.reading.tryLock()) {
            try {
                handled = session.receiver.readSignsOfLife(wire);
            } finally {
                session.releaseReading();
            }
        }
        if (!handled) wire.unpark();
    }
}
