package io.mobula.call;

import io.mobula.core.id.ProcessId;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import io.mobula.tls.TlsRefusedException;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The dialing end of a session, which also reconnects.
 *
 * <p>One of the waiting threads, the leader, reads for all of them. One background thread connects. While frames move,
 * it writes and reads at every tick. When nothing moves, it waits for input, or sleeps if a leader already does. After a while it parks the connection and ends.
 */
final class DialedSession extends SocketSession {
    private static final Logger LOG = LazyLogger.of(DialedSession.class);
    private static final long TICK_NANOS = 200_000;

    /** The interval of the background thread while a waiting thread reads and sends for itself. Each tick interrupts a task if all CPUs are busy. */
    private static final long LED_TICK_NANOS = 10 * TICK_NANOS;

    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(5);

    /** Time limit for a new connection to a peer that has been silent. It is short because such a peer will probably not answer. */
    private static final Duration QUICK_TIMEOUT = Duration.ofMillis(1_500);

    /** The time limit for a connection through another node, which may need two seconds to dial the peer. */
    private static final Duration DETOUR_TIMEOUT = Duration.ofSeconds(3);

    /**
     * The time for which a detour is used before the direct way is tried again, as a multiple of the time after which
     * an unreachable peer is reported.
     */
    private static final int DETOUR_LENGTH = 2;

    private static final long NO_DETOUR = Long.MIN_VALUE;
    private static final long MIN_BACKOFF_NANOS = 20_000_000;
    private static final long MAX_BACKOFF_NANOS = 1_000_000_000;

    private enum SleepState {
        AWAKE,
        PARKED,
        SELECTING
    }

    private final Dialer dialer;
    private final PeerAddresses addresses;
    private final Consumer<DialedSession> onStopped;
    private final BackgroundThread background;
    private volatile SleepState sleepState = SleepState.AWAKE;
    private volatile boolean known; // written by the background thread: whether the acceptor has this session

    /** Whether no process listened at the peer's address at the last dial. */
    private volatile boolean refused;

    /** False once all detours have failed since the last connection. The report of an unreachable peer waits for that. */
    private volatile boolean detoursUntried = true;

    // used by the background thread: the last logged refusal, which is not logged again
    private @Nullable String refusal;
    private long awaySinceNanos; // background thread
    private volatile String unreachableReason = "it sends no data";

    /** If the connection goes through another node: the time when it was made or when the direct way was last tried. */
    private volatile long detour = NO_DETOUR;

    private long contactNanos = System.nanoTime(); // used by the silence monitor
    private boolean reportedAway; // used by the silence monitor

    /** Whether this process can reach the peer, compared with the last check. */
    enum Reach {
        SAME,
        LOST,
        REGAINED
    }

    DialedSession(
            ProcessId peer,
            long id,
            SessionShared shared,
            Dialer dialer,
            PeerAddresses addresses,
            Consumer<DialedSession> onStopped) {
        super(peer, id, shared);
        this.dialer = dialer;
        this.addresses = addresses;
        this.onStopped = onStopped;
        this.background = new BackgroundThread("session-to-" + peer, this::run);
    }

    void start() {
        background.start();
    }

    /** For tests of a clean close. */
    Thread background() {
        return Objects.requireNonNull(background.thread());
    }

    @Override
    public boolean await(BooleanSupplier done, long deadlineNanos) throws InterruptedException {
        long patience = RECHECK_NANOS;
        while (!done.getAsBoolean()) {
            if (isEnded() || System.nanoTime() - deadlineNanos >= 0) return done.getAsBoolean();
            flushAtOnce();
            Wire now = wire();
            if (now != null && now.isOpen() && reading.tryLock()) {
                try {
                    lead(now, done, deadlineNanos);
                } finally {
                    releaseReading();
                }
                waiters.wakeOne();
                if (sleepState == SleepState.PARKED) nudge();
            } else {
                if (sleepState == SleepState.SELECTING) nudge(); // the background thread lets this thread read
                // Spin only for an answer that may come soon: hundreds of threads may wait here for a long time.
                if (patience > RECHECK_NANOS || !spinWhileLed(done))
                    patience = waitForReader(done, deadlineNanos, patience);
            }
        }
        return true;
    }

    private void lead(Wire from, BooleanSupplier done, long deadlineNanos) throws InterruptedException {
        do {
            if (Thread.interrupted()) throw new InterruptedException();
            flushAtOnce(); // what the handler has answered to the last frames
            receiver.read(from, untilRecheck(deadlineNanos));
        } while (!done.getAsBoolean() && from.isOpen() && System.nanoTime() - deadlineNanos < 0);
    }

    /**
     * Checks repeatedly for a short time.
     *
     * @return whether the answer may have arrived or the leader's role may be free
     */
    private boolean spinWhileLed(BooleanSupplier done) {
        long now = System.nanoTime();
        long end = now + Spin.NANOS;
        while (isConnected() && Spin.allowed(now) && now < end) {
            if (done.getAsBoolean() || !reading.isLocked()) return true;
            now = Spin.yieldOnce(now);
        }
        return false;
    }

    @Override
    void nudge() {
        Wire now = wire();
        if (now != null) now.unpark();
        if (sleepState == SleepState.AWAKE) return;
        sleepState = SleepState.AWAKE;
        background.wake();
        now = wire();
        if (now != null) now.wakeReader();
    }

    @Override
    boolean shouldWaiterRead() {
        return isConnected() && !reading.isLocked();
    }

    @Override
    void lost() {
        sleepState = SleepState.AWAKE;
        background.wake();
    }

    @Override
    void stopped() {
        background.stop();
        onStopped.accept(this);
    }

    /**
     * A periodic check by the silence monitor.
     *
     * @param reportAfterNanos the time after which an unreachable peer is reported
     */
    Reach reach(long nowNanos, long reportAfterNanos) {
        background.retryStart();
        Wire now = wire();
        if (now != null && now.isOpen()) {
            contactNanos = now.heardNanos();
            if (detour != NO_DETOUR && nowNanos - detour >= DETOUR_LENGTH * reportAfterNanos) {
                detour = nowNanos;
                tryDirectWaySoon(() -> {});
            }
            if (!reportedAway) return Reach.SAME;
            reportedAway = false;
            return Reach.REGAINED;
        }
        long away = nowNanos - contactNanos;
        if (detoursUntried && away < 2 * reportAfterNanos && !addresses.hasNoWay(peer())) return Reach.SAME;
        if (reportedAway || isEnded() || closing || away < reportAfterNanos || mayBeStarting(away)) return Reach.SAME;
        // not a member of the cluster: its death will be reported soon
        if (addresses.of(peer()).isEmpty()) return Reach.SAME;
        reportedAway = true;
        return Reach.LOST;
    }

    /**
     * Whether the peer is an executor that may not listen yet. The cluster lists it before that, on a busy machine by
     * many seconds. If its node is unreachable, that is reported anyway.
     */
    private boolean mayBeStarting(long awayNanos) {
        return peer().isExecutor()
                && !known
                && refused
                && awayNanos < silence.startWithin().toNanos();
    }

    private void tryDirectWaySoon(Runnable stillAway) {
        Threads.virtual("direct-way-to-" + peer()).start(() -> {
            if (!tryDirectWay()) stillAway.run();
        });
    }

    /** Ends a detour when the peer itself answers. */
    private boolean tryDirectWay() {
        try {
            Optional<Address> address = addresses.of(peer());
            if (address.isEmpty()) return true; // no longer a member of the cluster
            dialer.dialOnce(address.get(), new Purpose.Attach(), QUICK_TIMEOUT)
                    .channel()
                    .close();
            cut();
            return true;
        } catch (IOException | FrameInvalidException | RejectedException | RuntimeException e) {
            LOG.debug("{} is still out of reach: {}", peer(), e.toString());
            return false;
        }
    }

    String whyAway() {
        return unreachableReason;
    }

    // ---- background thread

    private void run() {
        while (!isEnded()) {
            Wire now = wire();
            if (now != null && now.isOpen()) {
                if (serveConnection(now)) return;
            } else if (closing) {
                return;
            } else {
                connect();
            }
        }
    }

    /** Returns whether the connection was parked, so that this thread must end. */
    private boolean serveConnection(Wire connection) {
        int quiet = 0;
        long before = -1;
        boolean led = false;
        while (!isEnded() && connection.isOpen()) {
            LockSupport.parkNanos(this, led ? LED_TICK_NANOS : TICK_NANOS);
            led = reading.isLocked() && !isDirty();
            flush();
            if (reading.tryLock()) {
                try {
                    receiver.readAtOnce(connection);
                } finally {
                    releaseReading();
                }
                waiters.wakeOne();
            }
            long now = frameCount();
            quiet = now == before ? quiet + 1 : 0;
            before = now;
            if (quiet < QUIET_TICKS) continue;
            announceReceived();

            if (!waiters.any() && parking.tryPark(connection, background::restart)) return true;
            sleepWhileIdle(connection, now);
            led = false;
            quiet = QUIET_TICKS - 2; // a sign of life has woken this thread: sleep again soon unless frames move
        }
        return false;
    }

    /** Sleeps while no frames are sent or received. Threads that append frames see this and wake the background thread. */
    private void sleepWhileIdle(Wire connection, long movement) {
        if (reading.tryLock()) {
            try {
                sleepState = SleepState.SELECTING;
                if (isStill(movement) && !waiters.any()) connection.awaitInput(parking.patienceNanos());
            } catch (IOException e) {
                lose(connection, e);
            } finally {
                sleepState = SleepState.AWAKE;
                releaseReading();
            }
        } else {
            sleepState = SleepState.PARKED;
            if (isStill(movement) && reading.isLocked() && connection.isOpen()) LockSupport.park(this);
            sleepState = SleepState.AWAKE;
        }
    }

    private boolean isStill(long movement) {
        return !isDirty() && frameCount() == movement && !isEnded();
    }

    private void connect() {
        long backoff = MIN_BACKOFF_NANOS;
        if (addresses.isCutOff(peer())) silenced = true;
        awaySinceNanos = System.nanoTime() - (silenced ? silence.lostAfter().toNanos() : 0);
        while (!isEnded() && !closing && !tryConnect()) {
            LockSupport.parkNanos(
                    this, backoff / 2 + ThreadLocalRandom.current().nextLong(backoff / 2));
            backoff = Math.min(2 * backoff, MAX_BACKOFF_NANOS);
        }
    }

    private boolean tryConnect() {
        Optional<Address> address = addresses.of(peer());
        if (address.isEmpty()) return false;
        Duration full = address.get() instanceof Address.Unix ? Listener.LOCAL_HANDSHAKE_TIMEOUT : DIAL_TIMEOUT;
        Duration timeout = silenced ? QUICK_TIMEOUT : full;
        silenced = false; // a peer that is only slow gets the full time at the next attempt
        boolean connected =
                tryDial(() -> dialDirectly(address.get(), timeout), "Dialing " + peer() + " at " + address.get());
        if (!connected) return tryDetours();
        detour = NO_DETOUR;
        addresses.answeredDirectly(peer());
        return true;
    }

    private Dialer.Dialed dialDirectly(Address address, Duration timeout)
            throws IOException, FrameInvalidException, RejectedException {
        boolean isRefused = false;
        try {
            return dialer.dialOnce(address, purpose(), timeout);
        } catch (ConnectException nobodyListens) {
            isRefused = true;
            throw nobodyListens;
        } finally {
            refused = isRefused; // only now, because the silence monitor also looks during a dial
        }
    }

    /**
     * Connects through another node after a delay. A dead peer is declared dead before that, and one that has just
     * started causes no warning.
     */
    private boolean tryDetours() {
        boolean away = System.nanoTime() - awaySinceNanos
                >= silence.pingAfter().multipliedBy(2).toNanos();
        if (!away) return false;
        String why = unreachableReason;
        for (PeerAddresses.Detour by : addresses.detours(peer())) {
            if (isEnded() || closing) return false;
            String what = "Dialing " + peer() + " through " + by.through();
            if (!tryDial(() -> dialer.dial(by, purpose(), DETOUR_TIMEOUT), what)) continue;
            detour = System.nanoTime();
            tryDirectWaySoon(() -> handler.detoured(new SessionHandler.Unreached(this, why), by.through()));
            return true;
        }
        unreachableReason = why;
        detoursUntried = false;
        return false;
    }

    @FunctionalInterface
    private interface Dial {
        Dialer.Dialed go() throws IOException, FrameInvalidException, RejectedException;
    }

    private boolean tryDial(Dial dial, String what) {
        try {
            Dialer.Dialed dialed = interruptibly(dial);
            known = true;
            detoursUntried = true;
            attach(dialed.channel(), dialed.welcome().received());
            unreachableReason = "it sends no data";
            waiters.wakeAll();
            return true;
        } catch (RejectedException e) {
            if (closing) return false;
            if (e.code().isTemporary()) {
                LOG.debug("{} was refused: {}", what, e.getMessage());
                unreachableReason = "it refuses connections: " + e.getMessage();
                return false;
            }
            LOG.warn(
                    "{} refuses session {} ({}): {}. {}",
                    peer(),
                    id,
                    e.code(),
                    e.getMessage(),
                    e.code().remedy());
            end(peer() + " refuses the session (" + e.code() + "): " + e.getMessage());
        } catch (TlsRefusedException e) {
            if (!e.getMessage().equals(refusal)) LOG.warn("{} failed: {}", what, e.getMessage());
            refusal = e.getMessage();
            unreachableReason = refusal;
        } catch (IOException | FrameInvalidException | RuntimeException e) {
            LOG.debug("{} failed: {}", what, e.toString());
            unreachableReason = e.getMessage() == null ? e.toString() : e.getMessage();
        }
        return false;
    }

    private Dialer.Dialed interruptibly(Dial dial) throws IOException, FrameInvalidException, RejectedException {
        background.setInterruptible(true);
        try {
            if (isEnded()) throw new IOException("the session has ended");
            return dial.go();
        } finally {
            background.setInterruptible(false);
        }
    }

    private Purpose.Session purpose() {
        return known ? new Purpose.Resume(peer(), id, inbound.received()) : new Purpose.Open(peer(), id);
    }
}
