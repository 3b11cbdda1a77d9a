package io.mobula.serve;

import io.mobula.api.ObjectRef;
import io.mobula.api.error.ActorUnavailableException;
import io.mobula.api.error.CodeException;
import io.mobula.api.error.MobulaException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Repeats calls to an actor while it moves to another node. Only for calls that may run twice. */
final class RetriedCalls {
    /** Time that an actor may take to restart on another node. */
    private static final long PATIENCE_NANOS = Duration.ofSeconds(30).toNanos();

    private static final long PAUSE_MILLIS = 100;

    private RetriedCalls() {}

    /** Returns the answer to a call. While the actor is unavailable, the call is repeated, for up to 30 seconds. */
    static <R> R get(Supplier<ObjectRef<R>> question) {
        long end = System.nanoTime() + PATIENCE_NANOS;
        while (true) {
            try {
                return question.get().get();
            } catch (ActorUnavailableException moving) {
                if (System.nanoTime() - end >= 0) throw moving;
                pause(moving);
            } catch (MobulaException failure) {
                if (!isOfOtherRelease(failure) && !isOfOtherRelease(failure.getCause())) throw failure;
                throw otherRelease(failure);
            }
        }
    }

    static ServeException otherRelease(@Nullable Throwable failure) {
        return new ServeException(
                ServeException.Code.OTHER_RELEASE,
                "The deployments of this cluster run on another release of Mobula than this program, and keep"
                        + " serving. Upgrade the nodes if they are older. Otherwise end the program that"
                        + " started serving, then run `mobula cluster restart --rolling`",
                failure);
    }

    /** Whether the other side of a call lacks a class, a field or a method of this library. */
    private static boolean isOfOtherRelease(@Nullable Throwable failure) {
        return failure instanceof CodeException code
                && String.valueOf(code.getMessage()).contains(RetriedCalls.class.getPackageName() + ".");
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
