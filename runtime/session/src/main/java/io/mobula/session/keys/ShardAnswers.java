package io.mobula.session.keys;

import io.mobula.api.spi.KeyAdmin.Selection;
import io.mobula.api.spi.ShardRequest;
import io.mobula.core.message.Outcome;
import io.mobula.entries.Changes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers the requests that wait for no key. */
record ShardAnswers(KeyShard shard, OpenShard open) {
    /** Returns null if the answer follows a commit, which shows that this life still owns the keys. */
    @Nullable
    Outcome answer(KeyTurn question) {
        ShardRequest request = question.request();
        var changes = new Changes();
        Outcome answer = question.value(valueFor(request, changes));
        if (request instanceof ShardRequest.FindWait || request instanceof ShardRequest.Report) return answer;
        shard.turns().tell(core -> core.asked(question));
        question.commit(changes, answer);
        return null;
    }

    private @Nullable Object valueFor(ShardRequest request, Changes changes) {
        return switch (request) {
            case ShardRequest.FindWait find -> Deadlocks.next(shard, find.of());
            case ShardRequest.Report(Optional<String> key) -> Activities.of(shard, open.retries, key);
            case ShardRequest.ListKeys page -> KeyEntries.keys(open.store(), page);
            case ShardRequest.Inspect(String key) -> KeyInspection.of(shard, open.definition, open.store(), key);
            case ShardRequest.SampleStates _ -> StoredStates.sample(open.store());
            case ShardRequest.ForgetRead(String id) -> open.receipts.forgetRead(id);
            case ShardRequest.Interrupt(String key) ->
                shard.turns().ask(core -> core.interruptKey(key, System.nanoTime()));
            case ShardRequest.RepeatFailed(Selection which) -> open.retries.repeat(which);
            case ShardRequest.DiscardFailed(Selection which) -> open.retries.discard(which);
            case ShardRequest.Release release -> {
                Receipts.addRemoval(release, changes);
                yield null;
            }
            case ShardRequest.InTurn _ -> throw new IllegalArgumentException(request + " must wait for its key");
        };
    }
}
