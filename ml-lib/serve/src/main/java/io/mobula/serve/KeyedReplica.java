package io.mobula.serve;

import io.mobula.api.ActorAction;
import io.mobula.api.ActorCall;
import io.mobula.api.ActorHandle;
import io.mobula.api.ActorStream;
import io.mobula.api.Explanation;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.Retry;
import io.mobula.api.StreamBuffer;
import io.mobula.serve.core.ReplicaCall;
import io.mobula.serve.routing.KeyRule;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A replica whose calls run on the object of one key. So no {@link CallKind} needs to know of keys. */
record KeyedReplica(ActorHandle<Replica> replica, String key) implements ActorHandle<Replica> {
    /** The handle through which this call must go. */
    static ActorHandle<Replica> of(ActorHandle<Replica> replica, KeyRule rule, ReplicaCall<?> call) {
        if (!rule.objectPerKey()) return replica;
        return call.tickets()
                .getFirst()
                .key()
                .<ActorHandle<Replica>>map(key -> new KeyedReplica(replica, key.text()))
                .orElse(replica);
    }

    @Override
    public <R extends @Nullable Object> ObjectRef<R> call(ActorCall<? super Replica, ? extends R> call) {
        String text = key;
        return replica.call(r -> r.withKey(text, () -> call.on(r)));
    }

    @Override
    public <T> ObjectStream<T> stream(StreamBuffer buffer, ActorStream<? super Replica, T> call) {
        String text = key;
        return replica.stream(
                buffer,
                (r, out) -> r.withKey(text, () -> {
                    call.on(r, out);
                    return true;
                }));
    }

    @Override
    public ObjectRef<Void> run(ActorAction<? super Replica> action) {
        throw noRequest();
    }

    @Override
    public void send(ActorAction<? super Replica> action) {
        throw noRequest();
    }

    @Override
    public <R extends @Nullable Object> ObjectRef<R> callAsync(
            ActorCall<? super Replica, ? extends CompletionStage<? extends R>> call) {
        throw noRequest();
    }

    private static UnsupportedOperationException noRequest() {
        return new UnsupportedOperationException("Only call and stream can run on the object of a key");
    }

    @Override
    public ActorHandle<Replica> withTimeout(Duration limit) {
        return new KeyedReplica(replica.withTimeout(limit), key);
    }

    @Override
    public ActorHandle<Replica> withGroup(String concurrencyGroup) {
        return new KeyedReplica(replica.withGroup(concurrencyGroup), key);
    }

    @Override
    public ActorHandle<Replica> withRetry(Retry policy) {
        return new KeyedReplica(replica.withRetry(policy), key);
    }

    @Override
    public ObjectRef<Void> stop() {
        return replica.stop();
    }

    @Override
    public void kill() {
        replica.kill();
    }

    @Override
    public Optional<String> name() {
        return replica.name();
    }

    @Override
    public String id() {
        return replica.id();
    }

    @Override
    public Explanation explain() {
        return replica.explain();
    }
}
