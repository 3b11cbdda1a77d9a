package io.mobula.python.worker;

import io.mobula.api.spi.Providers;
import io.mobula.api.spi.ShutdownTask;
import io.mobula.python.PythonException;
import io.mobula.python.project.Launch;
import io.mobula.python.project.WorkerSource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The parent process and the idle workers of one launch in this JVM. Thread safe. */
final class WorkerPool {
    private static final String THREADS = "OMP_NUM_THREADS";

    private static final Duration MAX_WORKER_IDLE = Duration.ofMinutes(1);
    private static final Duration MAX_PARENT_IDLE = Duration.ofMinutes(5);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final int MAX_IDLE_OF_OTHERS = Runtime.getRuntime().availableProcessors();
    private static final Map<Key, WorkerPool> POOLS = new ConcurrentHashMap<>();

    private record Key(Launch launch, Map<String, String> variables) {}

    /**
     * The calls that may share a worker.
     *
     * @param name that of a run or of a program
     * @param secrets the values that the worker has got; a replaced secret needs a new worker
     */
    record Owner(String name, Map<String, String> secrets) {}

    private record Idle(WorkerProcess worker, Owner owner, long sinceNanos) {}

    private final Key key;

    /** The last worker that was given back is first, so that surplus workers grow old. */
    private final Deque<Idle> idle = new ConcurrentLinkedDeque<>();

    private @Nullable ParentProcess parent;
    private @Nullable ShutdownTask atExit;

    /** Earlier parents, which end after their last workers. */
    private final List<ParentProcess> replaced = new ArrayList<>();

    private long usedNanos;

    private WorkerPool(Key key) {
        this.key = key;
    }

    /** @param variables are set before the parent imports its modules; each set of them needs a parent of its own */
    static WorkerPool of(WorkerSource source, Map<String, String> variables) throws InterruptedException {
        Launch launch;
        try {
            launch = source.prepare();
        } catch (IOException failure) {
            throw startFailed("Cannot prepare the Python project: " + failure.getMessage(), failure);
        }
        var all = new HashMap<>(variables);
        if (System.getenv(THREADS) == null && !launch.variables().containsKey(THREADS))
            all.putIfAbsent(
                    THREADS, Integer.toString((int) Math.max(1, Providers.get().reservedCpus())));
        return POOLS.computeIfAbsent(new Key(launch, all), WorkerPool::new);
    }

    Launch launch() {
        return key.launch();
    }

    /** Empty if the owner has no idle worker. Then the oldest workers of others end, to make room for a new one. */
    Optional<WorkerProcess> borrow(Owner owner) {
        for (Idle next : List.copyOf(idle)) {
            if (!next.owner().equals(owner) || !idle.remove(next)) continue;
            if (next.worker().isReady()) return Optional.of(next.worker());
            next.worker().kill();
        }
        List.copyOf(idle).stream()
                .filter(one -> !one.owner().equals(owner))
                .skip(MAX_IDLE_OF_OTHERS)
                .forEach(old -> {
                    if (idle.remove(old)) Thread.startVirtualThread(old.worker()::close);
                });
        return Optional.empty();
    }

    void giveBack(WorkerProcess worker, Owner owner) {
        idle.addFirst(new Idle(worker, owner, System.nanoTime()));
    }

    /** Lets the idle workers close their files before their parent kills them. */
    private void endIdleWorkers() {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Idle next; (next = idle.pollFirst()) != null; ) threads.execute(next.worker()::close);
        }
    }

    WorkerProcess fork() throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            ParentProcess current = null;
            try {
                current = parent();
                return new WorkerProcess(current, current.fork());
            } catch (IOException failure) {
                if (attempt == 1 && current != null && current.failedByChance()) continue;
                throw startFailed("Cannot start " + key.launch().interpreter() + ": " + failure.getMessage(), failure);
            }
        }
    }

    private synchronized ParentProcess parent() throws IOException {
        usedNanos = System.nanoTime();
        if (parent != null && !parent.hasEnded() && !parent.isOutdated()) return parent;
        ParentProcess before = parent;
        parent = new ParentProcess(key.launch(), key.variables());
        if (before == null) {
            atExit = ShutdownTask.register("mobula-python-exit", WorkerProcess.EXIT_LIMIT, this::endIdleWorkers);
            checkLater();
        } else replaced.add(before);
        return parent;
    }

    private void checkLater() {
        var _ = CompletableFuture.runAsync(
                this::endIdleProcesses,
                CompletableFuture.delayedExecutor(
                        CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread));
    }

    private void endIdleProcesses() {
        long nowNanos = System.nanoTime();
        for (Idle one : List.copyOf(idle))
            if (nowNanos - one.sinceNanos() > MAX_WORKER_IDLE.toNanos() && idle.remove(one))
                one.worker().close();
        synchronized (this) {
            ParentProcess current = Objects.requireNonNull(parent);
            replaced.removeIf(ParentProcess::stopIfUnused);
            if (current.hasChildren() || !replaced.isEmpty()) usedNanos = nowNanos;
            if (nowNanos - usedNanos < MAX_PARENT_IDLE.toNanos()) {
                checkLater();
                return;
            }
            var _ = current.stopIfUnused();
            parent = null;
            Objects.requireNonNull(atExit).close();
            POOLS.remove(key, this);
            Libraries.forget(key.launch());
        }
    }

    private static PythonException startFailed(String message, IOException cause) {
        return new PythonException(PythonException.Code.PYTHON_START_FAILED, message, cause);
    }
}
