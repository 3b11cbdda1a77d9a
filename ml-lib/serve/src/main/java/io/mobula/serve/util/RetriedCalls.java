package io.mobula.serve.util;

import io.mobula.api.ObjectRef;
import io.mobula.api.error.ActorUnavailableException;
import java.time.Duration;
import java.util.function.Supplier;

/** Repeats calls to an actor while it moves to another node. Only for calls that may run twice. */
public final class RetriedCalls {
    /** Time that an actor may take to restart on another node. */
    private static final long PATIENCE_NANOS = Duration.ofSeconds(30).toNanos();

    private static final long PAUSE_MILLIS = 100;

    private RetriedCalls() {}

    /** Returns the answer to a call. While the actor is unavailable, the call is repeated, for up to 30 seconds. */
    public static <R> R get(Supplier<ObjectRef<R>> question) {
        long end = System.nanoTime() + PATIENCE_NANOS;
        while (true) {
            try {
                return question.get().get();
            } catch (ActorUnavailableException moving) {
                if (System.nanoTime() - end >= 0) throw moving;
                pause(moving);
            }
        }
    }

    private static void pause(ActorUnavailableException moving) {
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw moving;
        }
    }
}
