package io.mobula.api;

import io.mobula.api.spi.Providers;
import java.time.Duration;
import java.util.Map;

/**
 * Information about the running actor, for use in its factory and its methods.
 *
 * <p>Thread safety: {@link #current()} works on the same threads as {@link TaskContext#current()}.
 */
public interface ActorContext {
    /** The context of the actor whose call runs on this thread. Throws {@link IllegalStateException} if none does. */
    static ActorContext current() {
        return Providers.get().actorContext();
    }

    /**
     * A handle of this actor that it can give to others. Like every handle, it keeps the actor alive. An actor by key has
     * none: its handle is {@link ActorsByKey#of}.
     */
    <A> ActorHandle<A> self(Class<A> type);

    /** The id of the actor, as logs and errors print it. */
    String id();

    /** How often the actor has been restarted; 0 before the first restart. */
    int restarts();

    /**
     * Whether the actor's process will end soon, because its node is being drained or has started a new process for the
     * job.
     *
     * <p>An actor with {@code maxRestarts} is moved automatically. An actor without restarts keeps the process alive,
     * so it should hand its work to another actor and end.
     */
    default boolean isProcessEnding() {
        return false;
    }

    /**
     * Ends this actor after the running call. Waiting calls fail with {@code ActorDiedException}, and the actor is not
     * restarted. In an actor by key, this {@linkplain KeyHandle#delete deletes} the key instead.
     */
    void exit();

    /**
     * A map that belongs to the state of this {@link Restorable} actor, but stays on disk. It may be larger than the heap,
     * and a call pays only for the entries that it uses. The map is saved together with the actor's snapshot, which must
     * not contain it.
     *
     * {@snippet :
     * private final Map<String, Order> orders = ActorContext.current().savedMap("orders");
     * }
     *
     * <p>Changes to a value are saved, also if the actor has kept the value or a part of it in its fields or
     * collections. Keys are sorted by code points, and have at most 1,024 bytes in UTF-8. Values are not null.
     *
     * <p>Thread safety: any thread.
     *
     * @param name tells the maps of one actor apart
     */
    default <V> Map<String, V> savedMap(String name) {
        throw new UnsupportedOperationException(getClass().getName() + " has no saved maps");
    }

    /**
     * Sets a timer of this {@linkplain ActorsByKey actor by key}, whose class must implement {@link TimerListener}. It
     * replaces an earlier timer of this name. The timer is saved with the state, so it fires once, also after a restart.
     */
    default void setTimer(String name, Duration delay) {
        throw onlyByKey();
    }

    /** Removes the timer, if it is set. */
    default void cancelTimer(String name) {
        throw onlyByKey();
    }

    private static IllegalStateException onlyByKey() {
        return new IllegalStateException("Only actors by key have timers. Define the actor with mobula.byKey(…)");
    }
}
