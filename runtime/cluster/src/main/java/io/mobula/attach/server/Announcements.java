package io.mobula.attach.server;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Wakes the threads that push control events to drivers and executors. Nothing is queued for a slow driver: it gets
 * what it lacks when it can receive it.
 */
final class Announcements {
    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();

    /** Called when the node's state has changed. */
    void changed() {
        listeners.forEach(Runnable::run);
    }

    /** @param listener must not block */
    void add(Runnable listener) {
        listeners.add(listener);
    }

    void remove(Runnable listener) {
        listeners.remove(listener);
    }
}
