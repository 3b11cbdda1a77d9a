package io.mobula.session.keys;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.ShardRequest;
import io.mobula.core.keys.Levels;
import io.mobula.entries.Changes;
import io.mobula.entries.proto.OutboxCallProto;
import io.mobula.session.ActorRoute;
import io.mobula.session.CellRef;
import io.mobula.session.MobulaSession;
import io.mobula.system.LazyLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The calls that one turn makes to other keys. A turn that is repeated gives them the same ids again (KEY-9). Calls that
 * nobody can wait for are held back until the turn is saved (KEY-10).
 *
 * <p>Thread safety: any thread.
 */
final class TurnCalls {
    private static final Logger LOG = LazyLogger.of(TurnCalls.class);
    private static final Duration MAX_FORGETTING = Duration.ofSeconds(5);

    private final KeyTurn turn;
    private final KeyShard shard;
    private final Outbox outbox;
    private final List<OutboxCall> calls = new ArrayList<>();
    private final Map<CalledKey, List<Runnable>> held = new LinkedHashMap<>();
    private final CompletableFuture<Void> saved = new CompletableFuture<>();
    private final CallIds ids;
    private boolean hasSentEarly;
    private boolean isUndone;

    TurnCalls(KeyTurn turn, KeyShard shard, Outbox outbox) {
        this.turn = turn;
        this.shard = shard;
        this.outbox = outbox;
        this.ids = new CallIds(turn.id());
    }

    /** Sends the call now, after those that it must not overtake. */
    synchronized <R extends @Nullable Object> CellRef<R> call(KeyCall<R> call) {
        // A timer cannot be given its time or random ids, so a repeat with other values or code makes another call.
        String values = turn.isTimer()
                ? " " + Receipts.hash(call.request(), turn.attempt().session())
                : "";
        return sendNow(describe(call, values), call);
    }

    /** Sends the call when the turn is saved. After that save, it is sent now. */
    synchronized void send(KeyCall<?> call) {
        // A send that has left early must not count again in a repeat, whatever its values.
        OutboxCall plain = describe(call, "");
        if (!plain.fields().hasRequest()) call.refuseRefs();
        if (!plain.fields().hasRequest() || turn.hasRun()) {
            shard.logFailure(sendNow(plain, call), CalledKey.of(call));
            hasSentEarly = true;
            return;
        }
        checkSize(plain, call.maxSavedBytes());
        MobulaSession session = turn.attempt().session();
        // A copy, because the turn may go on to change the captured values.
        KeyCall<?> copy = call.with(
                (ShardRequest.InTurn) EntryValues.decode(plain.fields().getRequest(), session));
        OutboxCall entry = outbox.asSavedSend(
                plain.fields(), Receipts.hash(copy.request(), session), SavedLambdas.sourceOf(call.request()));
        CalledKey receiver = CalledKey.of(call);
        boolean isToItself = receiver.equals(new CalledKey(shard.group(), turn.key()));
        if (!isToItself && !held.containsKey(receiver)) shard.nestedCalls().awaitRoom(receiver, turn);
        calls.add(entry);
        held.computeIfAbsent(receiver, _ -> new ArrayList<>()).add(() -> outbox.sendHeld(entry, copy, turn.level()));
    }

    private static void checkSize(OutboxCall entry, long maxBytes) {
        long sizeBytes = entry.fields().getRequest().size();
        if (sizeBytes > maxBytes)
            throw new ObjectStoreFullException(
                    ErrorCode.OBJECT_STORE_FULL,
                    "A send to %s has captured %,d bytes, and the limit is %,d: half of the object store. Send less at once, or raise store.memory"
                            .formatted(entry.group().describe(entry.fields().getKey()), sizeBytes, maxBytes),
                    null);
    }

    private <R extends @Nullable Object> CellRef<R> sendNow(OutboxCall entry, KeyCall<R> call) {
        outbox.awaitHeldCalls(turn.key());
        outbox.sendLeftCalls(call.group());
        hasSentEarly |= held.containsKey(CalledKey.of(call));
        Optional.ofNullable(held.remove(CalledKey.of(call))).ifPresent(earlier -> earlier.forEach(Runnable::run));
        CellRef<R> ref = shard.nestedCalls().send(entry, call, turn.level());
        calls.add(entry);
        return ref;
    }

    /** Forgets the sends that wait for the save. Calls that have left go on. */
    synchronized void dropHeldSends() {
        held.clear();
        calls.removeIf(call -> !call.wasSent());
    }

    synchronized boolean isEmpty() {
        return calls.isEmpty();
    }

    /** Whether a send has left before the save. To undo the turn would then change only one of two keys. */
    synchronized boolean hasSentEarly() {
        return hasSentEarly;
    }

    /** @param values tells this call from others to the same key with the same code */
    private OutboxCall describe(KeyCall<?> call, String values) {
        if (isUndone)
            throw new IllegalStateException(
                    "This call of " + shard.describe(turn.key()) + " was given up, so it cannot call keys");
        OutboxCallProto.Builder fields = call.describe();
        return new OutboxCall(fields.setId(ids.next(call.group(), call.request().key() + values, call.named()))
                .setFromKey(turn.key())
                .build());
    }

    /** Adds the calls to the changes of the turn. The caller must apply these to the store, and then run the result. */
    synchronized Runnable addChanges(Changes changes) {
        Runnable applied = outbox.addChanges(calls, changes);
        List<Runnable> sends = held.values().stream().flatMap(List::stream).toList();
        held.clear();
        if (sends.isEmpty()) return applied;
        var stored = new CompletableFuture<Void>();
        outbox.sendAfter(CompletableFuture.allOf(stored, saved), turn, sends);
        return () -> {
            applied.run();
            stored.complete(null);
        };
    }

    void saved() {
        saved.complete(null);
    }

    /** Takes back the calls that have not run. */
    synchronized void undo() {
        isUndone = true;
        held.clear();
        OutboxCall.cancel(calls);
    }

    /**
     * Lets the repeat of a failed send or timer read other keys again, because an earlier result may be why it has failed. The reads
     * before a change keep their results, so that the repeat asks for an equal change (KEY-11). Blocks.
     */
    synchronized void forgetLastReads() {
        try {
            List<OutboxCall> sent = calls.stream().filter(OutboxCall::wasSent).toList();
            for (OutboxCall call : sent.reversed()) {
                // Otherwise one passing failure of the called key would stop a repeating timer for good.
                boolean runsAgain = turn.isTimer() && call.hasThrown() && call.equals(sent.getLast());
                if (!forget(call, runsAgain)) return;
            }
        } catch (RuntimeException failure) {
            LOG.debug("The repeat of a send to {} may get earlier results", shard.describe(turn.key()), failure);
        }
    }

    /** @param runsAgain whether the receipt goes even if the call has effects */
    private boolean forget(OutboxCall call, boolean runsAgain) {
        ActorRoute route =
                KeyClient.of(shard.session(), call.group()).route(call.fields().getKey());
        String id = call.fields().getId();
        ShardRequest request = runsAgain ? new ShardRequest.Release(List.of(id)) : new ShardRequest.ForgetRead(id);
        Object wasRead = route.submit(
                        Questions.call(shard.session(), Levels.QUESTIONS, request, MAX_FORGETTING.toNanos()))
                .get();
        return runsAgain || Objects.equals(wasRead, true);
    }

    /** For an undone turn that will not be repeated. */
    synchronized void releaseReceipts(Changes changes) {
        calls.forEach(call -> OutboxEntries.addEnded(call, System.currentTimeMillis(), changes));
    }
}
