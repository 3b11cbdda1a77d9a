package io.mobula.python.remote;

import io.mobula.api.Mobula;
import io.mobula.api.spi.ChildObject;
import io.mobula.api.spi.ThisProgram;
import io.mobula.python.worker.PythonWorker;
import io.mobula.serve.core.Vitals;
import io.mobula.serve.replica.ReplicaMemory;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Python process that awake keys share. A definition has one for each CPU of this JVM, because a Python process computes
 * on one CPU. It ends when its last key sleeps.
 *
 * <p>After a crash, the keys that were in a call wake in separate workers, so that the next crash hits only its cause (KEY-13).
 *
 * <p>Thread safety: any thread. The lock of {@link #ALL} guards all fields but the process.
 */
final class KeyWorker {
    private static final Logger LOG = LoggerFactory.getLogger(KeyWorker.class);
    private static final Duration MEMORY_INTERVAL = Duration.ofSeconds(5);
    private static final int SHARED_WORKERS = Runtime.getRuntime().availableProcessors();

    /** More suspects than this share the separate workers, and each further crash divides them again. */
    private static final int SEPARATE_WORKERS = 16;

    private static final int MAX_SUSPECTS = 10_000;

    /** How long a key stays apart after it has crashed alone. That is longer than the pauses of a failed timer. */
    private static final Duration TIME_APART = Duration.ofHours(1);

    private record Place(String definition, int index) {}

    private record Suspect(String definition, String key) {}

    private static final Map<Place, KeyWorker> ALL = new HashMap<>();

    /** Each key stays apart until it completes a call after this time. */
    private static final LinkedHashMap<Suspect, Long> APART_UNTIL_NANOS = new LinkedHashMap<>();

    static {
        ThisProgram.resetAtEachEnd(() -> {
            synchronized (ALL) {
                APART_UNTIL_NANOS.clear();
            }
        });
    }

    private final Place place;
    private final String firstKey;
    private int keys;
    private int keysInCall;
    private volatile boolean isShared;

    /** It takes no further call, and ends after the running ones. */
    private boolean isRetired;

    private volatile @Nullable PythonWorker worker;

    private KeyWorker(Place place, String firstKey) {
        this.place = place;
        this.firstKey = firstKey;
    }

    /** The key is then in a call. It must {@link #leave} when it sleeps. */
    static KeyWorker join(String definition, String key) {
        synchronized (ALL) {
            Place place = APART_UNTIL_NANOS.containsKey(new Suspect(definition, key))
                    ? separatePlace(definition)
                    : new Place(definition, Math.floorMod(key.hashCode(), SHARED_WORKERS));
            KeyWorker chosen = ALL.compute(place, (_, known) -> isUsable(known) ? known : new KeyWorker(place, key));
            chosen.keys++;
            chosen.keysInCall++;
            if (!key.equals(chosen.firstKey)) chosen.isShared = true;
            return chosen;
        }
    }

    private static Place separatePlace(String definition) {
        List<Place> places = IntStream.range(SHARED_WORKERS, SHARED_WORKERS + SEPARATE_WORKERS)
                .mapToObj(index -> new Place(definition, index))
                .toList();
        return places.stream()
                .filter(place -> !isUsable(ALL.get(place)))
                .findFirst()
                .orElseGet(() -> places.get(ThreadLocalRandom.current().nextInt(SEPARATE_WORKERS)));
    }

    private static boolean isUsable(@Nullable KeyWorker known) {
        return known != null && !known.isRetired && !known.hasDied();
    }

    private boolean hasDied() {
        PythonWorker started = worker;
        return started != null && !started.isAlive();
    }

    /** Starts the process at the first call. */
    synchronized PythonWorker worker(Mobula session, Program program, Optional<Long> maxBytes)
            throws InterruptedException {
        PythonWorker present = worker;
        if (present == null) {
            present = PythonWorker.start(program, Map.of());
            present.peer().workFor(new Peer.Scope(session, Optional.empty(), Optional.empty()), program);
            present.setIsShared(() -> isShared);
            watchMemory(present, maxBytes);
            worker = present;
        }
        return present;
    }

    private void watchMemory(PythonWorker started, Optional<Long> maxBytes) {
        Optional<Long> firstBytes = ReplicaMemory.ofProcess(started.pid()).map(Vitals.Memory::usedBytes);
        if (maxBytes.isPresent()
                && firstBytes.filter(bytes -> bytes <= maxBytes.get()).isEmpty()) {
            started.close();
            throw new IllegalArgumentException(firstBytes
                    .map(bytes -> "A Python worker takes %,d bytes before its first key wakes. Raise max_memory"
                            .formatted(bytes))
                    .orElse("max_memory needs Linux. Leave it out"));
        }
        firstBytes.ifPresent(bytes -> checkMemoryLater(
                started,
                use -> new Vitals.Memory(use.usedBytes(), bytes, use.freeBytes(), use.totalBytes()).leaks(maxBytes)));
    }

    private void checkMemoryLater(PythonWorker started, Predicate<Vitals.Memory> leaks) {
        CompletableFuture.delayedExecutor(MEMORY_INTERVAL.toSeconds(), TimeUnit.SECONDS, Thread::startVirtualThread)
                .execute(() -> {
                    if (started.isAlive())
                        ReplicaMemory.ofProcess(started.pid())
                                .filter(leaks)
                                .ifPresentOrElse(
                                        use -> {
                                            LOG.warn(
                                                    "Python worker {} of some keys has grown to {} MiB, and is replaced",
                                                    started.pid(),
                                                    use.usedBytes() >> 20);
                                            retire();
                                        },
                                        () -> checkMemoryLater(started, leaks));
                });
    }

    /** See {@link ChildObject#beginCall}. */
    boolean beginCall() {
        synchronized (ALL) {
            if (!isUsable(this)) return false;
            keysInCall++;
            return true;
        }
    }

    /** See {@link ChildObject#endCall}. */
    boolean endCall(String key) {
        synchronized (ALL) {
            keysInCall--;
            boolean isCleared = place.index >= SHARED_WORKERS
                    && APART_UNTIL_NANOS.computeIfPresent(
                                    new Suspect(place.definition, key),
                                    (_, until) -> System.nanoTime() - until < 0 ? until : null)
                            == null;
            return !isRetired && !isCleared;
        }
    }

    /** Lets the keys move to a new process after their running calls. */
    void retire() {
        synchronized (ALL) {
            isRetired = true;
            if (keysInCall > 0) return;
        }
        Objects.requireNonNull(worker).close();
    }

    void leave(String key, boolean isInCall) {
        synchronized (ALL) {
            if (isInCall) keysInCall--;
            if (isInCall && hasDied()) suspect(key);
            if (--keys > 0 && !(isRetired && keysInCall == 0)) return;
            ALL.remove(place, this);
        }
        Optional.ofNullable(worker).ifPresent(PythonWorker::close);
    }

    private void suspect(String key) {
        var suspect = new Suspect(place.definition, key);
        if (isShared) APART_UNTIL_NANOS.putIfAbsent(suspect, System.nanoTime());
        else APART_UNTIL_NANOS.putLast(suspect, System.nanoTime() + TIME_APART.toNanos());
        if (APART_UNTIL_NANOS.size() > MAX_SUSPECTS) APART_UNTIL_NANOS.pollFirstEntry();
    }
}
