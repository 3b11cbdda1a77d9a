package io.mobula.python.remote;

import io.mobula.api.ActorHandle;
import io.mobula.api.spi.Providers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The actors that end with the Python process that has started them. Their owner is the JVM, which outlives a worker.
 *
 * <p>Thread safety: any thread.
 */
final class StartedActors {
    private final List<Consumer<String>> killers = new ArrayList<>();
    private boolean hasEnded;

    synchronized void add(ActorHandle<?> actor) {
        killers.add(Providers.get().actorKiller(actor));
        if (hasEnded) killAll();
    }

    synchronized void killAll() {
        hasEnded = true;
        killers.forEach(killer -> killer.accept("the Python worker that has started it has ended"));
        forget();
    }

    /** The actors of a task that has ended must not die with a later task of its worker. */
    synchronized void forget() {
        killers.clear();
    }
}
