package io.mobula.session.keys;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.CodeHash;
import io.mobula.api.spi.ShardRequest;
import io.mobula.entries.Changes;
import io.mobula.entries.proto.OutboxCallProto;
import io.mobula.session.ActorRoute;
import io.mobula.session.CellRef;
import io.mobula.system.LazyLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    private record Receiver(GroupName group, String key) {}

    private final KeyTurn turn;
    private final KeyShard shard;
    private final Outbox outbox;
    private final List<OutboxCall> calls = new ArrayList<>();
    private final Map<Receiver, List<Runnable>> held = new LinkedHashMap<>();
    private final CompletableFuture<Void> saved = new CompletableFuture<>();
    private final CallIds ids;
    private boolean hasSentEarly;

    TurnCalls(KeyTurn turn, KeyShard shard, Outbox outbox) {
        this.turn = turn;
        this.shard = shard;
        this.outbox = outbox;
        this.ids = new CallIds(turn.id());
    }

    /** Sends the call now, after those that it must not overtake. */
    synchronized <R extends @Nullable Object> CellRef<R> call(KeyCall<R> call) {
        return sendNow(describe(call), call);
    }

    /** Sends the call when the turn is saved. One that cannot be saved is sent now. */
    synchronized void send(KeyCall<?> call) {
        OutboxCall plain = describe(call);
        if (!plain.fields().hasRequest() || turn.hasRun()) {
            shard.logFailure(sendNow(plain, call));
            hasSentEarly = true;
            return;
        }
        OutboxCall entry = plain.asSavedSend();
        checkSize(entry);
        // A copy, because the turn may go on to change the captured values.
        KeyCall<?> copy =
                call.with((ShardRequest.InTurn) shard.decode(entry.fields().getRequest(), turn.session()));
        calls.add(entry);
        held.computeIfAbsent(receiverOf(call), _ -> new ArrayList<>())
                .add(() -> outbox.sendHeld(entry, copy, turn.level()));
    }

    /** A saved call that never finds room would stop all later calls of its shard to the keys of that name. */
    private void checkSize(OutboxCall entry) {
        long sizeBytes = entry.fields().getRequest().size();
        long maxBytes = turn.session().runtime().payloads().storeBytes().orElse(Long.MAX_VALUE) / 2;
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
        hasSentEarly |= held.containsKey(receiverOf(call));
        Optional.ofNullable(held.remove(receiverOf(call))).ifPresent(earlier -> earlier.forEach(Runnable::run));
        CellRef<R> ref = shard.nestedCalls().send(entry, call, turn.level());
        calls.add(entry);
        return ref;
    }

    /** Whether a send has left before the save. To undo the turn would then change only one of two keys. */
    synchronized boolean hasSentEarly() {
        return hasSentEarly;
    }

    private static Receiver receiverOf(KeyCall<?> call) {
        return new Receiver(call.group(), call.request().key());
    }

    private OutboxCall describe(KeyCall<?> call) {
        ShardRequest.InTurn request = call.request();
        OutboxCallProto.Builder fields = OutboxCallProto.newBuilder()
                .setId(ids.next(call.group(), request.key(), call.named()))
                .setFromKey(turn.key())
                .setNamespace(call.group().namespace())
                .setName(call.group().name())
                .setKey(request.key())
                .setTimeoutNanos(call.timeoutNanos())
                .setSavedSend(false);
        if (!KeyTurn.isStream(request))
            shard.tryToEncode(request)
                    .ifPresent(bytes -> fields.setRequest(bytes)
                            .setLambdaHash(OutboxCall.lambdaHash(request, CodeHash::ofOwnCode))
                            .setInstructionsHash(OutboxCall.lambdaHash(request, CodeHash::ofLambda)));
        return new OutboxCall(fields.build());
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
        held.clear();
        OutboxCall.cancel(calls);
    }

    /**
     * Lets the repeat of a failed send read other keys again, because an earlier result may be why it has failed. The reads
     * before a change keep their results, so that the repeat asks for an equal change (KEY-11). Blocks.
     */
    synchronized void forgetLastReads() {
        try {
            for (OutboxCall call : calls.reversed()) if (call.wasSent() && !forgetRead(call)) return;
        } catch (RuntimeException failure) {
            LOG.debug("The repeat of a send to {} may get earlier results", shard.describe(turn.key()), failure);
        }
    }

    private boolean forgetRead(OutboxCall call) {
        if (!shard.storage().hasProtocol(Outbox.FAILED_SENDS_SINCE_PROTOCOL)) return false;
        ActorRoute route =
                KeyClient.of(shard.session(), call.group()).route(call.fields().getKey());
        var request = new ShardRequest.ForgetRead(call.fields().getId());
        return route.<Boolean>submit(
                        Questions.call(shard.session(), ShardActors.QUESTIONS, request, MAX_FORGETTING.toNanos()))
                .get();
    }

    /** For an undone turn that will not be repeated. */
    synchronized void releaseReceipts(Changes changes) {
        calls.forEach(call -> OutboxEntries.addEnded(call, System.currentTimeMillis(), changes));
    }
}
