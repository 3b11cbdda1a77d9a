package io.mobula.serve;

import io.mobula.api.ActorCall;
import io.mobula.api.ObjectRef;
import io.mobula.serve.core.RoutingKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A handle whose calls have a key. */
record KeyedHandle<A>(RoutedHandle<A> handle, String key) implements Handle<A> {
    @Override
    public String name() {
        return handle.name();
    }

    @Override
    public <R extends @Nullable Object> ObjectRef<R> call(ActorCall<? super A, ? extends R> call) {
        return handle.call(call, Optional.of(RoutingKey.of(key)));
    }

    @Override
    public <I, O> ObjectRef<O> callBatched(Route<? super A, List<I>, List<O>> method, I item) {
        return handle.callBatched(method, item, Optional.of(RoutingKey.of(key)));
    }

    @Override
    public Handle<A> withTimeout(Duration limit) {
        return handle.withTimeout(limit).withKey(key);
    }

    @Override
    public Handle<A> withKey(String other) {
        return handle.withKey(other);
    }

    @Override
    public ServeStatus.DeploymentStatus status() {
        return handle.status();
    }
}
