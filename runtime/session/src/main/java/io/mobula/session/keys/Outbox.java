package io.mobula.session.keys;

import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.CodeException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.ShardRequest;
import io.mobula.entries.Changes;
import io.mobula.session.ActorRoute;
import io.mobula.session.BlockingWaits;
import io.mobula.session.CellRef;
import io.mobula.session.value.StrictPayloads;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * The calls to other keys that had not ended when their turns were saved. The next life sends them again (KEY-10).
 * A send stays here until it has succeeded (KEY-11).
 *
 * <p>Thread safety: any thread.
 */
final class Outbox {
    /** The protocol version from which all shards know the requests about failed sends. */
    static final int FAILED_SENDS_SINCE_PROTOCOL = 7;

    private static final Logger LOG = LazyLogger.of(Outbox.class);
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);
    private static final Executor THREADS =
            work -> Threads.virtual("mobula-key-outbox").start(() -> StrictPayloads.runForTasks(work));

    private final KeyShard shard;
    private final ShardCommits commits;
    private final ReceiptReleases releases;
    private final OutboxEntries entries;
    private final SendRetries retries = new SendRetries();

    /** For each key whose calls wait for a commit: completes when they are sent. */
    private final Map<String, CompletableFuture<Void>> held = new ConcurrentHashMap<>();

    private final AtomicBoolean tending = new AtomicBoolean();

    Outbox(KeyShard shard, ShardCommits commits) {
        this.shard = shard;
        this.commits = commits;
        this.entries = new OutboxEntries(commits.store());
        this.releases = new ReceiptReleases(shard, commits, entries);
        entries.removeUnusedErrors(commits::removeLater);
    }

    /** The caller must apply the changes to the store, and then run the result. */
    Runnable addChanges(List<OutboxCall> calls, Changes changes) {
        Map<Long, OutboxCall> open = entries.add(calls, System.currentTimeMillis(), changes);
        return () -> open.forEach(this::removeAtEnd);
    }

    /** A leaving shard waits for the removal, because its successor may lack the code of the call. */
    private void removeAtEnd(long number, OutboxCall call) {
        shard.queues().nestedCallOpened(ShardActors.MAX_LEVEL);
        var _ = call.answered
                .thenCompose(hasAnswer -> {
                    if (hasAnswer) return remove(number, call);
                    Optional<Supplier<MobulaException>> failure = call.failure();
                    if (failure.isPresent())
                        return DONE.thenComposeAsync(_ -> repeatLater(number, call, failure.get()), THREADS);
                    entries.leave(call.group(), number);
                    return DONE;
                })
                .whenComplete((_, _) -> shard.queues().nestedCallEnded(ShardActors.MAX_LEVEL));
    }

    private CompletableFuture<Void> remove(long number, OutboxCall call) {
        if (shard.isProcessClosing()) return DONE; // the answer may only tell of that end
        retries.ended(number, call);
        return commits.add(entries.end(number, call, System.currentTimeMillis()));
    }

    private CompletableFuture<Void> repeatLater(long number, OutboxCall call, Supplier<MobulaException> failure) {
        if (shard.hasEnded()) return DONE; // the end has cancelled it, and the next life sends it
        RuntimeException error = describe(failure);
        CompletableFuture<Void> saved = saveError(call, String.valueOf(error.getMessage()));
        retries.failed(number, call, System.nanoTime())
                .ifPresent(pause -> LOG.warn(
                        "{} failed. It stays saved, and is sent again in {} s", name(call), pause.toSeconds(), error));
        return saved;
    }

    private static RuntimeException describe(Supplier<MobulaException> failure) {
        try {
            return failure.get();
        } catch (RuntimeException unreadable) {
            return unreadable;
        }
    }

    private CompletableFuture<Void> saveError(OutboxCall call, String error) {
        Changes changes = entries.setError(call, error);
        return changes.isEmpty() ? DONE : commits.add(changes);
    }

    /** Runs the sends of a turn when it is saved, after those of the key's earlier turns. */
    void sendAfter(CompletableFuture<Void> saved, KeyTurn turn, List<Runnable> sends) {
        int level = ShardActors.levelBelow(turn.level());
        shard.queues().nestedCallOpened(level);
        CompletableFuture<Void> sent = saved.runAfterBothAsync(
                held.getOrDefault(turn.key(), DONE), () -> sends.forEach(Runnable::run), THREADS);
        held.put(turn.key(), sent);
        var _ = sent.whenComplete((_, _) -> {
            held.remove(turn.key(), sent);
            shard.queues().nestedCallEnded(level);
        });
    }

    void awaitHeldCalls(String key) {
        CompletableFuture<Void> sent = held.get(key);
        if (sent != null) {
            var _ = BlockingWaits.forFuture(
                    sent.thenApply(_ -> true), "Saving the earlier calls of " + shard.describe(key));
        }
    }

    /** After a failure the call is left for later. */
    void sendHeld(OutboxCall entry, KeyCall<?> call, int runningLevel) {
        try {
            sendLeftCalls(call.group());
            var _ = shard.nestedCalls().send(entry, call, runningLevel);
        } catch (RuntimeException failure) {
            if (!shard.hasEnded()) LOG.warn("{} cannot be sent yet", name(entry), failure);
            entry.answered.complete(false);
        }
    }

    /**
     * Call it before a new call to these keys, which must not overtake the left ones.
     *
     * <p>Failure: {@code KEYS_NOT_DEFINED}; the calls stay.
     */
    void sendLeftCalls(GroupName group) {
        entries.takeLeft(group, this::sendAgain);
    }

    private void sendAgain(long number, OutboxCall stored) {
        if (!stored.fields().hasRequest()) {
            giveUp(number, stored, "it has a ref or a stream, which has ended with its process");
            return;
        }
        read(number, stored).ifPresent(request -> {
            OutboxCall entry = stored.fields().hasSavedSend() ? stored : upgrade(number, stored, request);
            var call = new KeyCall<Object>(
                    shard.session(),
                    KeyClient.of(shard.session(), entry.group()),
                    request,
                    Questions.nameOf(request),
                    entry.fields().getTimeoutNanos(),
                    ActorRoute::submit);
            CellRef<?> ref = shard.nestedCalls().send(entry, call, ShardActors.TASK_LEVEL);
            if (!entry.isSavedSend()) shard.logFailure(ref);
            removeAtEnd(number, entry);
        });
    }

    /** Saves the new fields, so that a version with a fixed method still accepts the lambda. */
    private OutboxCall upgrade(long number, OutboxCall stored, ShardRequest.InTurn request) {
        OutboxCall entry = stored.upgraded(request);
        var _ = commits.add(OutboxEntries.replace(number, entry));
        return entry;
    }

    /** Empty if this version lacks the code. The entry then stays for another version. */
    private Optional<ShardRequest.InTurn> read(long number, OutboxCall entry) {
        String why = "The code of its lambda has changed";
        try {
            var request = (ShardRequest.InTurn) shard.decode(entry.fields().getRequest(), shard.session());
            if (entry.hasLambdaOf(request)) return Optional.of(request);
        } catch (CodeException | ValueException unreadable) {
            why = unreadable.detail();
        }
        LOG.error(
                "{} may not have run, and this version cannot send it again. It is kept: define the actors from the program that has made it. {}",
                name(entry),
                why);
        retries.ended(number, entry);
        var _ = saveError(entry, "It waits for a version that has its code. " + why);
        return Optional.empty();
    }

    private void giveUp(long number, OutboxCall call, String why) {
        LOG.error("{} may not have run, and cannot be sent again: {}", name(call), why);
        var _ = remove(number, call);
    }

    private String name(OutboxCall call) {
        return "A call from " + shard.describe(call.fields().getFromKey()) + " to "
                + call.group().describe(call.fields().getKey());
    }

    /** Sends the left calls, and the failed sends and the releases that are due, on another thread. */
    void tend() {
        retries.takeDue(System.nanoTime(), entries::leave);
        if (shard.isLeaving()
                || (!releases.isDue() && entries.groupsWithLeftCalls().isEmpty())) return;
        if (!tending.compareAndSet(false, true)) return;
        THREADS.execute(() -> {
            try {
                entries.groupsWithLeftCalls().forEach(this::sendOrGiveUp);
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
            if (shard.isRemoved(group))
                entries.takeLeft(group, (number, call) -> giveUp(number, call, "those keys were removed"));
        }
    }
}
