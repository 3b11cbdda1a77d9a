package io.mobula.session.keys;

import java.util.concurrent.atomic.AtomicLong;
import io.mobula.session.ActorRoute;
import java.util.Set;
import io.mobula.process.Cell;
import org.slf4j.Logger;
import io.mobula.entries.Changes;
import java.util.function.BiConsumer;
import java.util.concurrent.ConcurrentHashMap;
import io.mobula.api.error.CodeException;
import java.util.Map;
import java.util.Objects;
import io.mobula.system.Threads;
import java.util.concurrent.atomic.AtomicBoolean;
import io.mobula.core.message.Outcome;
import java.util.NavigableSet;
import io.mobula.system.LazyLogger;
import java.util.concurrent.CompletableFuture;
import io.mobula.api.error.ActorDiedException;
import java.util.HashMap;
import io.mobula.session.CellRef;
import io.mobula.core.message.Failure;
import io.mobula.api.spi.ShardRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import java.util.concurrent.ConcurrentSkipListSet;
import io.mobula.entries.proto.OutboxCallProto;
/**
 * The calls to other keys that were still open when their turns were saved. The next life sends them again (KEY-10).
 *
 * <p>Thread safety: any thread.
 */
final class Outbox {
    private static final Logger LOG = LazyLogger.of(Outbox.class);

    /** A call that this life has sent. It holds neither the request nor the result after its end, because a turn may make many. */
    static final class Sent {
        /** Completes with false if the call was given up with its job, and may not have run. */
        private final CompletableFuture<Boolean> answered = new CompletableFuture<>();

        private volatile OutboxCallProto call;

        Sent(OutboxCallProto whole, Cell cell) {
            call = whole;
            cell.onEnd(outcome -> {
                boolean hasAnswer = !(outcome instanceof Outcome.Failed(Failure.JobEnded _));
                answered.complete(hasAnswer);
                if (hasAnswer) call = whole.toBuilder().clearRequest().build();
            });
        }
    }

    private final KeyShard shard;
    private final ShardCommits commits;
    private final ReceiptReleases releases;
    private final AtomicLong lastNumber = new AtomicLong();

    /** The numbers of the saved calls that are not under way, for each name of called keys. */
    private final Map<GroupName, NavigableSet<Long>> left = new ConcurrentHashMap<>();

    private final AtomicBoolean tending = new AtomicBoolean();

    Outbox(KeyShard shard, ShardCommits commits) {
        this.shard = shard;
        this.commits = commits;
        this.releases = new ReceiptReleases(shard, commits);
        commits.store().withPrefix(KeyEntries.OPEN_CALLS).forEach(entry -> {
            lastNumber.set(KeyEntries.numberIn(entry.name()));
            leave(lastNumber.get(), parse(entry.value()));
        });
    }

    static OutboxCallProto parse(byte @Nullable [] entry) {
        return KeyEntries.parse(OutboxCallProto.parser(), Objects.requireNonNull(entry));
    }

    static GroupName groupOf(OutboxCallProto call) {
        return new GroupName(call.getNamespace(), call.getName());
    }

    private void leave(long number, OutboxCallProto call) {
        left.computeIfAbsent(groupOf(call), _ -> new ConcurrentSkipListSet<>()).add(number);
    }

    /** Adds the calls of a turn to its changes. The caller must apply these to the store, and then run the result. */
    Runnable addChanges(List<Sent> calls, Changes changes) {
        var open = new HashMap<Long, Sent>();
        for (Sent sent : calls) {
            OutboxCallProto call = sent.call;
            if (sent.answered.getNow(false)) {
                releases.add(call, changes);
            } else {
                long number = lastNumber.incrementAndGet();
                changes.put(KeyEntries.openCall(number), call.toByteArray());
                open.put(number, sent);
            }
        }
        return () -> open.forEach(this::removeAtEnd);
    }

    /** A leaving shard waits for the removal, because its successor may lack the code of the call. */
    private void removeAtEnd(long number, Sent sent) {
        shard.queues().nestedCallOpened(ShardActors.MAX_LEVEL);
        var _ = sent.answered
                .thenCompose(hasAnswer -> {
                    if (hasAnswer) return remove(number, sent.call);
                    leave(number, sent.call);
                    return CompletableFuture.completedFuture(null);
                })
                .whenComplete((_, _) -> shard.queues().nestedCallEnded(ShardActors.MAX_LEVEL));
    }

    private CompletableFuture<Void> remove(long number, OutboxCallProto call) {
        var changes = new Changes();
        changes.remove(KeyEntries.openCall(number));
        releases.add(call, changes);
        return commits.add(changes);
    }

    /**
     * Sends the calls that an earlier life has left for these keys. Call it before a new call, which must not overtake them.
     *
     * <p>Failure: {@code KEYS_NOT_DEFINED}; the calls stay.
     */
    void sendLeftCalls(GroupName group) {
        takeLeftCalls(group, this::send);
    }

    private void takeLeftCalls(GroupName group, BiConsumer<Long, OutboxCallProto> each) {
        NavigableSet<Long> numbers = left.get(group);
        if (numbers == null) return;
        synchronized (numbers) {
            for (Long number : numbers) {
                OutboxCallProto call = parse(commits.store().get(KeyEntries.openCall(number)));
                numbers.remove(number);
                try {
                    each.accept(number, call);
                } catch (RuntimeException notSent) {
                    numbers.add(number);
                    throw notSent;
                }
            }
        }
    }

    private void send(long number, OutboxCallProto call) {
        if (!call.hasRequest()) {
            giveUp(number, call, "it has a ref or a stream, which has ended with its process");
            return;
        }
        ShardRequest.InTurn request;
        try {
            request = (ShardRequest.InTurn) shard.decode(call.getRequest());
        } catch (CodeException changed) {
            giveUp(number, call, "this version lacks its code. " + changed.detail());
            return;
        }
        ActorRoute route = KeyClient.of(shard.session(), groupOf(call)).route(call.getKey());
        CellRef<?> ref = shard.nestedCalls().send(call, ShardActors.TASK_LEVEL, level -> {
var once = new ShardRequest.Once(call.getId(), level, request);
return route.submit(Questions.call(shard.session(), level, once, call.getTimeoutNanos()));});
        ActorRoute.logFailure(ref);
        removeAtEnd(number, new Sent(call, ref.cell));
    }

    private void giveUp(long number, OutboxCallProto call, String why) {
        LOG.error("A call from {} to {} may not have run, and cannot be sent again: {}", shard.describe(call.getFromKey()), groupOf(call).describe(call.getKey()), why);
        var _ = remove(number, call);
    }

    /** Sends the left calls and the releases that are due, on another thread. */
    void tend() {
        if (shard.isLeaving() || (!releases.isDue() && left.values().stream().allMatch(Set::isEmpty))) return;
        if (!tending.compareAndSet(false, true)) return;
        Threads.virtual("mobula-key-outbox").start(() -> {
            try {
                left.keySet().forEach(this::sendOrGiveUp);
                releases.sendDue();
            } catch (RuntimeException failure) {
                LOG.debug("Could not look after the calls of the {} to other keys", shard.group(), failure);
            } finally {
                tending.set(false);
            }
        });
    }

    /** Calls wait for keys that have a saved state but no code, because an embedded program may define them later. */
    private void sendOrGiveUp(GroupName group) {
        try {
            sendLeftCalls(group);
        } catch (ActorDiedException undefined) {
            if (Definition.find(shard.storage().journal(), group).isEmpty())
                takeLeftCalls(group, (number, call) -> giveUp(number, call, "those keys were removed"));
        }
    }
}
