package io.mobula.store;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;

/** Tells a peer of ended loans, with one message at a time, until it confirms them or is closed. Thread safety: any thread. */
final class LoanReturns {
    /** This many numbers always fit into a header. */
    private static final int MAX_LOANS = 128;

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    private final BulkPeer peer;

    // Guarded by this.
    private final Set<Long> ended = new LinkedHashSet<>();
    private boolean isSending;

    LoanReturns(BulkPeer peer) {
        this.peer = peer;
    }

    void add(long loan) {
        synchronized (this) {
            ended.add(loan);
            if (isSending) return;
            isSending = true;
        }
        sendAfter(List.of());
    }

    private void sendAfter(List<Long> confirmed) {
        List<Long> next;
        synchronized (this) {
            confirmed.forEach(ended::remove);
            if (peer.whenClosed().isDone()) ended.clear();
            next = ended.stream().limit(MAX_LOANS).toList();
            isSending = !next.isEmpty();
        }
        if (next.isEmpty()) return;
        var _ = peer.send(id -> new BulkFrame.GiveBack(id, next)).whenComplete((_, failure) -> {
            if (failure == null) sendAfter(next);
            else retryLater();
        });
    }

    private void retryLater() {
        var _ = ForkJoinPool.commonPool()
                .schedule(() -> sendAfter(List.of()), RETRY_PAUSE.toNanos(), TimeUnit.NANOSECONDS);
    }
}
