package io.mobula.api.spi;

import io.mobula.api.CancelMode;
import io.mobula.api.Explanation;
import io.mobula.api.Fn;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectId;
import io.mobula.api.ObjectRef;
import io.mobula.api.Outcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * A ref that is made without a session. Its value is put into the store when the ref is first encoded or saved, and the
 * receiver gets an ordinary ref. Keep it in a private field: it cannot be a dependency of a body, and can only be read.
 *
 * <p>Thread safety: any thread. The value must not change.
 */
public final class LazyRef<T> implements ObjectRef<T> {
    private final T value;

    // Guarded by this.
    private @Nullable Mobula session;
    private @Nullable ObjectRef<T> stored;

    public LazyRef(T value) {
        this.value = value;
    }

    /** The ref that stands for this one in a session. Only that of the latest session is remembered. */
    public synchronized ObjectRef<T> in(Mobula root) {
        if (stored == null || !root.equals(session)) {
            stored = root.put(value);
            session = root;
        }
        return stored;
    }

    @Override
    public T get() {
        return value;
    }

    @Override
    public T get(Duration atMost) {
        return value;
    }

    @Override
    public Outcome<T> outcome() {
        return new Outcome.Success<>(value);
    }

    @Override
    public Future.State state() {
        return Future.State.SUCCESS;
    }

    @Override
    public CompletableFuture<T> toCompletableFuture() {
        return CompletableFuture.completedFuture(value);
    }

    @Override
    public boolean cancel(CancelMode mode) {
        return false;
    }

    @Override
    public <R extends @Nullable Object> ObjectRef<R> map(Fn<? super T, ? extends R> fn) {
        throw withoutSession();
    }

    @Override
    public void release() {
        throw withoutSession();
    }

    @Override
    public Explanation explain() {
        throw withoutSession();
    }

    @Override
    public ObjectId id() {
        throw withoutSession();
    }

    private static UnsupportedOperationException withoutSession() {
        return new UnsupportedOperationException("This ref belongs to no session, and can only be read");
    }
}
