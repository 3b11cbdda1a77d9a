package io.mobula.python.remote;

import io.mobula.api.Emitter;
import io.mobula.api.Restorable;
import io.mobula.python.PythonException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An actor whose Python class is {@code Restorable}. Each call fetches the state at its own end, because the runtime may ask
 * for a snapshot while a method waits, and Python could not answer then.
 */
final class SavedActor extends RemoteActor implements Restorable<byte[]> {
    private interface Call<T> {
        T run() throws InterruptedException;
    }

    private volatile byte[] state;

    SavedActor(Instance instance, String description) {
        super(instance, description);
        state = instance.snapshot();
    }

    @Override
    public <T> T call(Class<T> result, String method, @Nullable Object... arguments) throws InterruptedException {
        return saving(() -> super.call(result, method, arguments));
    }

    @Override
    public List<Pickled> run(MethodCall method, Optional<Emitter<? super Pickled>> stream) throws InterruptedException {
        return saving(() -> instance.call(method, stream));
    }

    private <T> T saving(Call<T> call) throws InterruptedException {
        T result;
        try {
            result = call.run();
        } catch (RaisedException | PythonException raised) {
            state = instance.snapshot();
            throw raised;
        }
        state = instance.snapshot();
        return result;
    }

    @Override
    public byte[] snapshot() {
        return state;
    }

    @Override
    public void restore(byte[] saved) {
        instance.restore(saved);
        state = saved;
    }
}
