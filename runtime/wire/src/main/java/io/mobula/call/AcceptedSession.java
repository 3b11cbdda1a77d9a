package io.mobula.call;

import io.mobula.core.id.ProcessId;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The accepting end of a session. A reconnecting peer may replace its connection at any time; without a connection the
 * session keeps its unsent frames.
 */
final class AcceptedSession extends SocketSession {
    /** The services that only accepted sessions need, in addition to {@link SessionShared}. */
    record Readers(ReaderWork work, ReaderThreads spares, ReaderMonitor monitor) {}

    private final Readers readers;
    private final Consumer<AcceptedSession> onStopped;
    private volatile @Nullable ServingConnection serving;
    private long attempts; // guarded by this
    private long movementBefore; // used by the monitor thread
    private int quietTicks; // used by the monitor thread

    AcceptedSession(
            ProcessId peer, long id, SessionShared shared, Readers readers, Consumer<AcceptedSession> onStopped) {
        super(peer, id, shared);
        this.readers = readers;
        this.onStopped = onStopped;
    }

    /**
     * Prepares for a new connection from the dialer, which no longer uses the present one.
     *
     * @return the number to pass to {@link #attach}
     */
    synchronized long expectConnection() {
        cut();
        return ++attempts;
    }

    /**
     * Uses the connection after its handshake. A connection from an earlier attempt than the latest is closed, because
     * its dialer no longer uses it.
     */
    synchronized void attach(long attempt, Conduit channel, long peerReceived) throws IOException {
        if (attempt != attempts || isEnded()) {
            channel.close();
            return;
        }
        attach(channel, peerReceived);
        Wire now = wire();
        if (now == null || isEnded()) return;
        ServingConnection fresh = new ServingConnection(this, now, readers.work(), readers.spares(), readers.monitor());
        serving = fresh;
        readers.monitor().add(this);
        fresh.start();
    }

    @Override
    public boolean await(BooleanSupplier done, long deadlineNanos) throws InterruptedException {
        if (done.getAsBoolean()) return true;
        flush();
        ServingConnection now = serving;
        if (now != null) now.leave();
        long patience = RECHECK_NANOS;
        while (!done.getAsBoolean()) {
            if (isEnded() || System.nanoTime() - deadlineNanos >= 0) return done.getAsBoolean();
            patience = waitForReader(done, deadlineNanos, patience);
        }
        return true;
    }

    /**
     * Called by the monitor at each tick: writes frames of other threads, acknowledges old ones, and checks the thread
     * that reads.
     *
     * @return whether anything has happened since the last tick
     */
    boolean tick() {
        if (isDirty() && !writing.isLocked()) readers.monitor().noteHelp();
        flushAtOnce();
        long now = frameCount();
        quietTicks = now == movementBefore ? quietTicks + 1 : 0;
        movementBefore = now;
        if (quietTicks >= QUIET_TICKS) announceReceived();
        ServingConnection current = serving;
        boolean servingMoves = current != null && current.tick();
        return servingMoves || (isConnected() && (quietTicks <= QUIET_TICKS || isDirty()));
    }

    @Override
    void nudge() {
        Wire now = wire();
        if (now != null) now.unpark();
        readers.monitor().wake();
    }

    /** Whether the monitor has nothing to do for this session until it is added again. */
    boolean needsNoTicks() {
        Wire now = wire();
        return isEnded() || (now != null && now.isParked());
    }

    /** Always false, because a reader thread of the {@link ServingConnection} reads. */
    @Override
    boolean shouldWaiterRead() {
        return false;
    }

    @Override
    void lost() {}

    @Override
    void stopped() {
        readers.monitor().remove(this);
        onStopped.accept(this);
    }
}
