package io.mobula.attach.client;

import io.mobula.api.error.MobulaException;
import io.mobula.attach.message.AttachTiming;
import io.mobula.attach.message.ToDriver;
import io.mobula.attach.message.ToNode;
import io.mobula.call.Address;
import io.mobula.call.Dialer;
import io.mobula.call.PeerAddresses;
import io.mobula.call.Purpose;
import io.mobula.call.RejectedException;
import io.mobula.core.id.ProcessId;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * Sends requests to other processes of the cluster. All requests to one process share a connection, which is closed
 * when it has not been used for a while.
 *
 * <p>Thread safety: any thread.
 */
final class PeerRequests implements AutoCloseable {
    private static final Duration DIAL_LIMIT = Duration.ofSeconds(3);

    /** Detours begin when direct dials have failed for this time. A peer that has just ended is declared dead before. */
    private static final Duration DETOUR_AFTER = Duration.ofMillis(2_500);

    private static final Duration IDLE_LIMIT = Duration.ofSeconds(10);
    private static final Logger LOG = LazyLogger.of(PeerRequests.class);

    /** A connection that is open or being dialed. Its counters are guarded by the {@code PeerRequests}. */
    private static final class Shared {
        final CompletableFuture<Link> link = new CompletableFuture<>();
        int open;
        boolean usedLately;
        Future<?> idleCheck = CompletableFuture.completedFuture(null);

        /** The time of the first dial in a row of failed ones. */
        final long triedSinceNanos;

        Shared(long triedSinceNanos) {
            this.triedSinceNanos = triedSinceNanos;
        }

        boolean hasFailed() {
            return link.isDone()
                    && (link.isCompletedExceptionally() || link.join().broken().isDone());
        }

        void close() {
            var _ = link.thenAccept(Link::close);
        }
    }

    private final Dialer dialer;
    private final PeerAddresses addresses;

    // Guarded by this.
    private final Map<ProcessId, Shared> links = new HashMap<>();
    private boolean closed;

    PeerRequests(Dialer dialer, PeerAddresses addresses) {
        this.dialer = dialer;
        this.addresses = addresses;
    }

    /** Whether the peer has got a request, and what it has answered. */
    sealed interface Reply {
        record Answered(ToDriver.Answer answer) implements Reply {}

        record NotSent() implements Reply {}

        /** The connection broke. The peer may have handled the request. */
        record Unknown() implements Reply {}
    }

    /** Waits for the answer as long as the peer shows signs of life. */
    Reply ask(ProcessId peer, ToNode.AboutDriver request) {
        Optional<Shared> taken = addresses.of(peer).flatMap(address -> take(peer, address));
        if (taken.isEmpty()) return new Reply.NotSent();
        Shared shared = taken.get();
        try {
            return new Reply.Answered(shared.link.join().request(request).join());
        } catch (CompletionException e) {
            LOG.debug("{} did not answer about {}: {}", peer, request.driver(), e.getMessage());
            return shared.link.isCompletedExceptionally() ? new Reply.NotSent() : new Reply.Unknown();
        } finally {
            synchronized (this) {
                shared.open--;
                shared.usedLately = true;
            }
        }
    }

    private synchronized Optional<Shared> take(ProcessId peer, Address address) {
        if (closed) return Optional.empty();
        Shared shared = links.get(peer);
        if (shared == null || shared.hasFailed()) {
            Shared fresh = new Shared(
                    shared != null && shared.link.isCompletedExceptionally()
                            ? shared.triedSinceNanos
                            : System.nanoTime());
            Threads.virtual("attach-dial").start(() -> dial(fresh, peer, address));
            links.put(peer, fresh);
            closeWhenIdle(peer, fresh);
            shared = fresh;
        }
        shared.open++;
        return Optional.of(shared);
    }

    private void dial(Shared shared, ProcessId peer, Address address) {
        try {
            shared.link.complete(Link.over(connect(shared, peer, address), address, AttachTiming.DEFAULT, _ -> {}));
        } catch (RuntimeException e) {
            shared.link.completeExceptionally(e);
        }
    }

    private Dialer.Dialed connect(Shared shared, ProcessId peer, Address address) {
        var purpose = new Purpose.Relay(peer);
        boolean cutOff = addresses.isCutOff(peer);
        Optional<Dialer.Dialed> forwarded = cutOff ? byDetour(purpose) : Optional.empty();
        try {
            return forwarded.orElseGet(() -> dialer.dial(address, purpose, DIAL_LIMIT));
        } catch (MobulaException direct) {
            if (cutOff || System.nanoTime() - shared.triedSinceNanos < DETOUR_AFTER.toNanos()) throw direct;
            return byDetour(purpose).orElseThrow(() -> direct);
        }
    }

    private Optional<Dialer.Dialed> byDetour(Purpose.Relay purpose) {
        for (PeerAddresses.Detour by : addresses.detours(purpose.to())) {
            try {
                return Optional.of(dialer.dial(by, purpose, DIAL_LIMIT));
            } catch (IOException | RejectedException e) {
                LOG.debug("Dialing {} through {} failed: {}", purpose.to(), by.through(), e.toString());
            }
        }
        return Optional.empty();
    }

    private synchronized void closeWhenIdle(ProcessId peer, Shared shared) {
        if (closed) return;
        Runnable check = () -> {
            if (removeIfIdle(peer, shared)) shared.close();
            else closeWhenIdle(peer, shared);
        };
        shared.idleCheck = ForkJoinPool.commonPool().schedule(check, IDLE_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized boolean removeIfIdle(ProcessId peer, Shared shared) {
        boolean idle = shared.open == 0 && !shared.usedLately;
        shared.usedLately = false;
        if (idle) links.remove(peer, shared);
        return idle;
    }

    @Override
    public void close() {
        List<Shared> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(links.values());
            all.forEach(shared -> shared.idleCheck.cancel(false));
        }
        all.forEach(Shared::close);
    }
}
