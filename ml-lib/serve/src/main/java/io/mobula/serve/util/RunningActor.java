package io.mobula.serve.util;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorHandle;
import io.mobula.api.TaskContext;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Information about the actor that is running on this thread. Runtimes that do not provide it, such as those of some tests, get a default. */
public final class RunningActor {
    private RunningActor() {}

    /** The name of the actor's node; {@code local} if unknown. */
    public static String node() {
        try {
            return TaskContext.current().node();
        } catch (IllegalStateException outside) {
            return "local";
        }
    }

    /** The id of the actor; empty if unknown. */
    public static Optional<String> id() {
        try {
            return Optional.of(ActorContext.current().id());
        } catch (IllegalStateException outside) {
            return Optional.empty();
        }
    }

    /** A handle of the actor; empty if unknown. */
    public static <A> Optional<ActorHandle<A>> self(Class<A> type) {
        try {
            return Optional.of(ActorContext.current().self(type));
        } catch (IllegalStateException outside) {
            return Optional.empty();
        }
    }

    /** How often the actor has been restarted; 0 if unknown. */
    public static int restarts() {
        try {
            return ActorContext.current().restarts();
        } catch (IllegalStateException outside) {
            return 0;
        }
    }

    /** Tells any thread whether the actor's process is about to end; always false if unknown. */
    public static BooleanSupplier processEnding() {
        try {
            return ActorContext.current()::isProcessEnding;
        } catch (IllegalStateException outside) {
            return () -> false;
        }
    }

    /** Ends the actor after the current call, if the runtime supports this. */
    public static void exit() {
        try {
            ActorContext.current().exit();
        } catch (IllegalStateException outside) {
            // the caller kills the actor in this case
        }
    }

    /** Tells whether the call that runs on this thread is cancelled. Outside a call, it never is. */
    public static BooleanSupplier cancellation() {
        try {
            return TaskContext.current()::isCancelled;
        } catch (IllegalStateException noCall) {
            return () -> false;
        }
    }
}
