package io.mobula.api.spi;

import io.mobula.api.ActorStream;
import io.mobula.api.Fn;
import io.mobula.api.KeyOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import java.io.Serializable;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@link io.mobula.api.ActorsByKey} and {@link io.mobula.api.KeyHandle}. Thread safety: any thread. */
public interface KeyService {
    /** The actors by key of one name, as a session sees them. */
    record Group(Mobula session, Class<?> type, String name) {}

    /** @param timeoutNanos {@link Long#MAX_VALUE} without a limit */
    record Target(Group group, String key, long timeoutNanos) {}

    void define(Group group, KeyOptions options, Fn<String, ?> factory);

    void remove(Group group);

    Stream<String> keys(Group group, String prefix);

    /** @param body an {@code ActorCall} or an {@code ActorAction} */
    <R extends @Nullable Object> ObjectRef<R> call(Target target, Serializable body);

    void send(Target target, Serializable body);

    <T> ObjectStream<T> stream(Target target, ActorStream<?, T> body);

    ObjectRef<Void> delete(Target target);

    /** Waits for the program's sends as long as they make progress. Returns a warning if some have not arrived. */
    Optional<String> awaitSends(Mobula session);

    KeyAdmin admin(Mobula session);

    /** Creates the object of a shard, in the factory of its actor. */
    ShardRequest.Shard shard(ShardRequest.Start start);
}
