package io.mobula.call;

import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;

/** Reads a session's frames, passes each to the handler once and in order, and acknowledges them (SES-1, SES-3). */
final class SessionReceiver {
    private static final Logger LOG = LazyLogger.of(SessionReceiver.class);

    private final SocketSession session;
    private final Inbound inbound;
    private final SessionHandler handler;
    private volatile boolean delivering; // written under the reading role

    SessionReceiver(SocketSession session, Inbound inbound, SessionHandler handler) {
        this.session = session;
        this.inbound = inbound;
        this.handler = handler;
    }

    /** Whether a thread is passing frames to the handler. Any thread may ask. */
    boolean isDelivering() {
        return delivering;
    }

    /**
     * Waits for input, unless a frame is already available, and handles it. Requires the reading role.
     *
     * @return whether the handler received a frame
     */
    boolean read(Wire from, long timeoutNanos) {
        try {
            return (from.frames.hasFrame() || from.fill(timeoutNanos)) && deliver(from);
        } catch (IOException e) {
            session.lose(from, e);
        } catch (FrameInvalidException e) {
            session.end("the peer broke the protocol: " + e.getMessage());
        }
        return false;
    }

    /** Handles the available input without waiting. Requires the reading role. */
    void readAtOnce(Wire from) {
        try {
            if (from.fill() || from.frames.hasFrame()) deliver(from);
        } catch (IOException e) {
            session.lose(from, e);
        } catch (FrameInvalidException e) {
            session.end("the peer broke the protocol: " + e.getMessage());
        }
    }

    /**
     * Handles the available input up to the first frame that is no acknowledgement. Requires the reading role.
     *
     * @return whether that was all input
     */
    boolean readSignsOfLife(Wire from) {
        try {
            from.fill();
            while (from.frames.hasSignOfLife() && from.frames.next()) session.acknowledge(from.frames.acknowledged());
            return !from.hasUnread() && !from.frames.next(); // lets the buffer begin again
        } catch (IOException e) {
            session.lose(from, e);
        } catch (FrameInvalidException e) {
            session.end("the peer broke the protocol: " + e.getMessage());
        }
        return false;
    }

    private boolean deliver(Wire from) throws FrameInvalidException {
        if (delivering) return false;
        boolean any = false;
        delivering = true;
        HandlerScope delivery = HandlerScope.begin();
        try {
            any = handOver(from.frames);
        } catch (RuntimeException | Error e) { // the failed frame counts as received, so continuing would lose it
            LOG.error("Session with {} ends: its handler failed", session.peer(), e);
            session.end("the handler failed: " + e);
        } finally {
            delivery.end();
            delivering = false;
        }
        if (inbound.ackDue()) {
            session.append(new Control.Ack());
            session.flushAtOnce();
        }
        session.waiters.wakeThoseDone();
        if (session.isDirty() || inbound.owesAck()) session.nudge();
        return any;
    }

    private boolean handOver(FrameReader frames) throws FrameInvalidException {
        boolean any = false;
        long acknowledged = 0;
        while (!session.isEnded() && frames.next()) {
            acknowledged = Math.max(acknowledged, frames.acknowledged());
            ByteBuffer body = frames.body();
            if (frames.sequence() == 0) {
                if (Control.decode(body) instanceof Control.Bye bye) {
                    session.end("closed by " + session.peer() + ": " + bye.reason());
                    return any;
                }
                continue;
            }
            switch (inbound.offer(frames.sequence(), body.remaining())) {
                case NEXT -> {
                    any = true;
                    handler.received(session, body);
                }
                case DUPLICATE -> {}
                case GAP ->
                    throw new FrameInvalidException(
                            "frame " + frames.sequence() + " came after frame " + inbound.received());
            }
        }
        session.acknowledge(acknowledged);
        if (any && !session.isEnded()) handler.batchEnded(session);
        return any;
    }
}
