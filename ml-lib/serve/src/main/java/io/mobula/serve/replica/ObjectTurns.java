package io.mobula.serve.replica;

import io.mobula.serve.HealthCheck;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Lets the health check and the requests of a Java object take turns, if its replica runs one request at a time. A check often runs the model, so it could otherwise change a client's answer.
 *
 * <p>Thread safety: any thread.
 */
public final class ObjectTurns {
    /** For an object that several threads may enter, or whose process orders its calls. */
    public static final ObjectTurns NONE = new ObjectTurns(null);

    private final @Nullable Semaphore turn;

    private ObjectTurns(@Nullable Semaphore turn) {
        this.turn = turn;
    }

    public static ObjectTurns oneAtATime() {
        return new ObjectTurns(new Semaphore(1, true));
    }

    public <R extends @Nullable Object> R run(Callable<R> call) throws Exception {
        if (turn == null) return call.call();
        turn.acquire();
        try {
            return call.call();
        } finally {
            turn.release();
        }
    }

    /** Waits for the running request only if there is something to check. */
    public void check(HealthCheck object) throws Exception {
        if (turn != null && object instanceof KeyedObjects keyed && !keyed.hasChecks()) return;
        var _ = run(() -> {
            object.check();
            return true;
        });
    }
}
