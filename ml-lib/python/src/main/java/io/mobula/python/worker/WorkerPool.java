package io.mobula.python.worker;

import io.mobula.api.spi.Providers;
import io.mobula.python.PythonException;
import io.mobula.python.project.Launch;
import io.mobula.python.project.ProjectSource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The parent process and the idle workers of one launch in this JVM. Thread safe. */
final class WorkerPool {
    private static final String THREADS = "OMP_NUM_THREADS";

    private static final Duration MAX_WORKER_IDLE = Duration.ofMinutes(1);
    private static final Duration MAX_PARENT_IDLE = Duration.ofMinutes(5);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final Map<Key, WorkerPool> POOLS = new ConcurrentHashMap<>();

    private record Key(Launch launch, Map<String, String> variables) {}

    private record Idle(WorkerProcess worker, long sinceNanos) {}

    private final Key key;

    /** The last worker that was given back is first, so that surplus workers grow old. */
    private final Deque<Idle> idle = new ConcurrentLinkedDeque<>();

    private @Nullable ParentProcess parent;

    /** Earlier parents, which end after their last workers. */
    private final List<ParentProcess> replaced = new ArrayList<>();

    private long usedNanos;

    private WorkerPool(Key key) {
        this.key = key;
    }

    /** @param variables are set before the parent imports its modules; each set of them needs a parent of its own */
    static WorkerPool of(ProjectSource source, Map<String, String> variables) throws InterruptedException {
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

    WorkerProcess borrow() throws InterruptedException {
        for (Idle next; (next = idle.pollFirst()) != null; ) {
            if (next.worker().isReady()) return next.worker();
            next.worker().kill();
        }
        return fork();
    }

    void giveBack(WorkerProcess worker) {
        idle.addFirst(new Idle(worker, System.nanoTime()));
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
        if (before == null) checkLater();
        else replaced.add(before);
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
            POOLS.remove(key, this);
            Libraries.forget(key.launch());
        }
    }

    private static PythonException startFailed(String message, IOException cause) {
        return new PythonException(PythonException.Code.PYTHON_START_FAILED, message, cause);
    }
}
