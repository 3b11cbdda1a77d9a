package io.mobula.session.keys;

import io.mobula.api.error.ActorDiedException;
import io.mobula.api.spi.ShardRequest;
import io.mobula.core.keys.Levels;
import io.mobula.entries.Changes;
import io.mobula.entries.Entry;
import io.mobula.session.ActorRoute;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Tells other shards which calls of this one will never be sent again, so that they can remove their {@link Receipts}.
 *
 * <p>Thread safety: any thread, but one at a time may send.
 */
final class ReceiptReleases {
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private final KeyShard shard;
    private final ShardCommits commits;
    private final OutboxEntries entries;

    /** No entry is due before this time. */
    private volatile long nextMillis;

    ReceiptReleases(KeyShard shard, ShardCommits commits, OutboxEntries entries) {
        this.shard = shard;
        this.commits = commits;
        this.entries = entries;
    }

    boolean isDue() {
        return System.currentTimeMillis() >= nextMillis;
    }

    /** Blocks. After a failure, the rest is sent next time. */
    void sendDue() {
        long nowMillis = System.currentTimeMillis();
        while (true) {
            List<Entry> due = entries.dueReleases(nowMillis);
            if (due.isEmpty()) break;
            // The store also shows changes that are not saved, and never will be if another life has taken over.
            commits.add(new Changes())
                    .orTimeout(MAX_WAIT.toSeconds(), TimeUnit.SECONDS)
                    .join();
            send(due);
            entries.released(due, commits::removeLater);
        }
        nextMillis = nowMillis + OutboxEntries.RELEASE_DELAY_MILLIS / 3;
    }

    /** A release that fails is not repeated, so that keys without a node hold up no others. Their receipts expire. */
    private void send(List<Entry> due) {
        var ids = new HashMap<ActorRoute, List<String>>();
        var later = new Changes();
        due.stream()
                .map(entry -> OutboxCall.parse(entry.value()))
                .collect(Collectors.groupingBy(OutboxCall::group))
                .forEach((group, calls) -> {
                    try {
                        for (OutboxCall call : calls) {
                            ActorRoute route = KeyClient.of(shard.session(), group)
                                    .route(call.fields().getKey());
                            ids.computeIfAbsent(route, _ -> new ArrayList<>())
                                    .add(call.fields().getId());
                        }
                    } catch (ActorDiedException noCode) {
                        if (!shard.isRemoved(group))
                            calls.forEach(call -> OutboxEntries.addEnded(call, System.currentTimeMillis(), later));
                    }
                });
        if (!later.isEmpty()) {
            var _ = commits.add(later);
        }
        ids.forEach((route, released) -> {
            var _ = route.submit(Questions.call(
                    shard.session(), Levels.QUESTIONS, new ShardRequest.Release(released), MAX_WAIT.toNanos()));
        });
    }
}
