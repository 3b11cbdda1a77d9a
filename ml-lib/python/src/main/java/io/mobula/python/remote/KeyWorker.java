package io.mobula.python.remote;

import io.mobula.api.Mobula;
import io.mobula.python.worker.PythonWorker;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A worker that awake keys share. A definition has at most one for each CPU of this JVM, because a Python process computes
 * on one CPU. It ends when its last key sleeps.
 *
 * <p>Thread safety: any thread.
 */
final class KeyWorker {
    private static final int MAX_WORKERS = Runtime.getRuntime().availableProcessors();

    private record Place(String definition, int index) {}

    private static final Map<Place, KeyWorker> ALL = new HashMap<>();

    private final Place place;

    /** Guarded by {@link #ALL}. */
    private int keys;

    private volatile @Nullable PythonWorker worker;

    private KeyWorker(Place place) {
        this.place = place;
    }

    /** The key must {@link #leave} when it sleeps. */
    static KeyWorker join(String definition, String key) {
        var place = new Place(definition, Math.floorMod(key.hashCode(), MAX_WORKERS));
        synchronized (ALL) {
            KeyWorker shared = ALL.computeIfAbsent(place, KeyWorker::new);
            shared.keys++;
            return shared;
        }
    }

    /** Starts the process if it does not run. */
    synchronized PythonWorker worker(Mobula session, Program program) throws InterruptedException {
        PythonWorker present = worker;
        if (present != null && present.isAlive()) return present;
        worker = present = PythonWorker.start(program, Map.of());
        present.peer().workFor(new Peer.Scope(session, Optional.empty(), Optional.empty()), program);
        return present;
    }

    void leave() {
        synchronized (ALL) {
            if (--keys > 0) return;
            ALL.remove(place);
        }
        Optional.ofNullable(worker).ifPresent(PythonWorker::close);
    }
}
