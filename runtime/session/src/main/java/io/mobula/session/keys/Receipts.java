package io.mobula.session.keys;

import io.mobula.api.error.ActorUnavailableException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.ShardRequest;
import io.mobula.entries.Changes;
import io.mobula.entries.Entry;
import io.mobula.entries.proto.ReceiptProto;
import io.mobula.session.MobulaSession;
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

    /** Call it before the body runs, which may change its values. */
    String hashOfValues(ShardRequest.InTurn request, MobulaSession session) {
        Object values =
                request instanceof ShardRequest.Call call ? Body.of(call.body()).captured() : null;
        ClassLoader classes =
                Objects.requireNonNullElse(session.runtime().payloads().loader(), Receipts.class.getClassLoader());
        return shard.storage().digest(values, classes, UnaryOperator.identity()).sha256();
    }

    /** The result for a call that must not run, because it has run before. */
    Optional<Result> find(ShardRequest.Once call, String hashOfValues, MobulaSession session) {
        byte[] entry = commits.store().get(KeyEntries.receipt(call.id()));
        if (entry == null) return Optional.empty();
        ReceiptProto receipt = KeyEntries.parse(ReceiptProto.parser(), entry);
        boolean isEqual = receipt.getValuesSha256().equals(hashOfValues);
        if (isEqual && receipt.hasResult()) {
            var saved = (@Nullable Object[]) shard.decode(receipt.getResult(), session);
            return Optional.of(new Result(saved[0], (Throwable) saved[1]));
        }
        if (!receipt.getHasEffects()) return Optional.empty();
        String message =
                "This call of %s has run before the calling key lost its node, %s. Its changes are saved, and it was not run again. %s"
                        .formatted(
                                shard.describe(call.key()),
                                isEqual ? "and its result is lost" : "but with other values",
                                isEqual
                                        ? "Return plain values, not refs or streams"
                                        : "Pass the calling key such values as the time or a random id, so that a repeat has the same");
        return Optional.of(new Result(null, new ActorUnavailableException(ErrorCode.KEY_CALL_HAS_RUN, message, null)));
    }

    /**
     * Returns whether the receipt has the result.
     *
     * @param result empty if it must not be kept
     */
    boolean add(
            ShardRequest.Once call, String hashOfValues, Optional<Result> result, boolean hasEffects, Changes changes) {
        ReceiptProto.Builder receipt = ReceiptProto.newBuilder()
                .setWrittenMillis(System.currentTimeMillis())
                .setValuesSha256(hashOfValues)
                .setHasEffects(hasEffects);
        result.flatMap(kept -> shard.tryToEncode(new @Nullable Object[] {kept.value, kept.thrown}))
                .ifPresent(receipt::setResult);
        changes.put(KeyEntries.receipt(call.id()), receipt.build().toByteArray());
        return receipt.hasResult();
    }

    static Changes removal(ShardRequest.Release release) {
        var changes = new Changes();
        release.ids().forEach(id -> changes.remove(KeyEntries.receipt(id)));
        return changes;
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
