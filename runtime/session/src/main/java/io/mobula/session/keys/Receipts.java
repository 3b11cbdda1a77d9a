package io.mobula.session.keys;

import io.mobula.api.error.ActorUnavailableException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.CodeHash;
import io.mobula.api.spi.ShardRequest;
import io.mobula.entries.Changes;
import io.mobula.entries.Entry;
import io.mobula.entries.EntryStore;
import io.mobula.entries.proto.ReceiptProto;
import io.mobula.session.MobulaSession;
import io.mobula.session.state.StateStorage;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The results of the calls that other keys have made to this shard. A call whose id has a receipt does not run again (KEY-9).
 * Unlike {@link SavedAnswers}, receipts outlive the process of the caller.
 *
 * <p>Thread safety: any thread.
 */
final class Receipts {
    /** The age at which a receipt is removed although nobody has released it, as after the death of both callers. */
    private static final Duration MAX_AGE = Duration.ofDays(30);

    /** Also the time that callers have after a long stop of the cluster, before old receipts are removed. */
    private static final Duration EXPIRY_INTERVAL = Duration.ofHours(1);

    /** The end of a body: its value, or its exception. */
    record Result(@Nullable Object value, @Nullable Throwable thrown) {
        static final Result NONE = new Result(null, null);
    }

    private final KeyShard shard;
    private final ShardCommits commits;
    private volatile long expiredNanos = System.nanoTime();

    Receipts(KeyShard shard, ShardCommits commits) {
        this.shard = shard;
        this.commits = commits;
    }

    /** Hashes the captured values, and the code of a lambda. Call it before the body runs, which may change the values. */
    static String hash(ShardRequest.InTurn request, MobulaSession session) {
        Object values =
                request instanceof ShardRequest.Call call ? Body.of(call.body()).captured() : null;
        ClassLoader classes =
                Objects.requireNonNullElse(session.runtime().payloads().loader(), Receipts.class.getClassLoader());
        @Nullable Object[] parts = {OutboxCall.lambdaHash(request, CodeHash::ofOwnCode), values};
        return StateStorage.of(session.runtime())
                .digest(parts, classes, UnaryOperator.identity())
                .sha256();
    }

    /** The result for a call that must not run, because it has run before. */
    Optional<Result> find(ShardRequest.Once call, String hash, MobulaSession session) {
        return findBinding(commits.store(), call.id(), hash).map(receipt -> resultOf(receipt, call, hash, session));
    }

    /** Like {@link #find}, but a send that has failed runs again if it has changed nothing. */
    Optional<Result> findForSavedSend(ShardRequest.Once send, String hash, MobulaSession session, Changes changes) {
        return findBinding(commits.store(), send.id(), hash).flatMap(receipt -> {
            Result earlier = resultOf(receipt, send, hash, session);
            Throwable thrown = earlier.thrown();
            if (thrown == null) return Optional.of(earlier);
            return forgetRead(send.id()) ? Optional.empty() : Optional.of(refuseRepeat(send, receipt, thrown, changes));
        });
    }

    /** Renews the receipt, because the send stays in its sender's list of failed sends, and the sender goes on asking. */
    private Result refuseRepeat(ShardRequest.Once send, ReceiptProto receipt, Throwable earlier, Changes changes) {
        ReceiptProto renewed =
                receipt.toBuilder().setWrittenMillis(System.currentTimeMillis()).build();
        changes.put(KeyEntries.receipt(send.id()), renewed.toByteArray());
        String message =
                "This send to %s does not run again, because the changes of an earlier attempt are saved. Check that key. The failure was: %s"
                        .formatted(shard.describe(send.key()), earlier);
        return new Result(null, new ActorUnavailableException(ErrorCode.KEY_CALL_HAS_RUN, message, earlier));
    }

    /** The receipt that keeps a call from running. A call that has changed nothing runs again if its result is of no use. */
    static Optional<ReceiptProto> findBinding(EntryStore store, String id, String hash) {
        return Optional.ofNullable(store.get(KeyEntries.receipt(id)))
                .map(entry -> KeyEntries.parse(ReceiptProto.parser(), entry))
                .filter(receipt -> receipt.getHasEffects()
                        || (receipt.hasResult() && receipt.getValuesSha256().equals(hash)));
    }

    private Result resultOf(ReceiptProto receipt, ShardRequest.Once call, String hash, MobulaSession session) {
        boolean isEqual = receipt.getValuesSha256().equals(hash);
        if (isEqual && receipt.hasResult()) {
            var saved = (@Nullable Object[]) EntryValues.decode(receipt.getResult(), session);
            return new Result(saved[0], (Throwable) saved[1]);
        }
        String message =
                "This call of %s has run in an earlier attempt of the calling key, %s. Its changes are saved, and it was not run again. %s"
                        .formatted(
                                shard.describe(call.key()),
                                isEqual ? "and its result is lost" : "but with other values or code",
                                isEqual
                                        ? "Return plain values, not refs or streams"
                                        : "Pass the calling key such values as the time or a random id, so that a repeat has the same");
        return new Result(null, new ActorUnavailableException(ErrorCode.KEY_CALL_HAS_RUN, message, null));
    }

    /**
     * Returns whether the receipt has the result.
     *
     * @param result empty if it must not be kept
     */
    boolean add(ShardRequest.Once call, String hash, Optional<Result> result, boolean hasEffects, Changes changes) {
        ReceiptProto.Builder receipt = ReceiptProto.newBuilder()
                .setWrittenMillis(System.currentTimeMillis())
                .setValuesSha256(hash)
                .setHasEffects(hasEffects);
        result.flatMap(kept ->
                        EntryValues.tryToEncode(new @Nullable Object[] {kept.value, kept.thrown}, shard.session()))
                .ifPresent(receipt::setResult);
        changes.put(KeyEntries.receipt(call.id()), receipt.build().toByteArray());
        return receipt.hasResult();
    }

    /** Removes the receipt of a call that has changed nothing. Returns false if the call has effects. */
    boolean forgetRead(String id) {
        return commits.decide(changes -> {
            byte[] entry = commits.store().get(KeyEntries.receipt(id));
            if (entry != null && KeyEntries.parse(ReceiptProto.parser(), entry).getHasEffects()) return false;
            changes.remove(KeyEntries.receipt(id));
            return true;
        });
    }

    static void addRemoval(ShardRequest.Release release, Changes changes) {
        release.ids().forEach(id -> changes.remove(KeyEntries.receipt(id)));
    }

    void removeExpired() {
        if (System.nanoTime() - expiredNanos < EXPIRY_INTERVAL.toNanos()) return;
        expiredNanos = System.nanoTime();
        long oldestMillis = System.currentTimeMillis() - MAX_AGE.toMillis();
        commits.store()
                .withPrefix(KeyEntries.RECEIPTS)
                .filter(entry -> KeyEntries.parse(ReceiptProto.parser(), Objects.requireNonNull(entry.value()))
                                .getWrittenMillis()
                        < oldestMillis)
                .map(Entry::name)
                .toList()
                .forEach(commits::removeLater);
    }
}
