package io.mobula.python.worker;

import io.mobula.api.spi.Providers;
import io.mobula.api.spi.ThisProgram;
import io.mobula.python.PythonException;
import io.mobula.python.project.Launch;
import io.mobula.python.project.WorkerSource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The parent processes of one launch in this JVM. Thread safe. */
final class ParentProcesses {
    private static final String THREADS = "OMP_NUM_THREADS";

    private static final Duration MAX_PARENT_IDLE = Duration.ofMinutes(5);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final Map<Key, ParentProcesses> ALL = new ConcurrentHashMap<>();

    static {
        ThisProgram.resetAtEachEnd(ParentProcesses::endAll);
    }

    private record Key(Launch launch, Map<String, String> variables) {}

    private final Key key;

    private @Nullable ParentProcess parent;

    /** Earlier parents, which end after their last workers. */
    private final List<ParentProcess> replaced = new ArrayList<>();

    private long usedNanos;

    private ParentProcesses(Key key) {
        this.key = key;
    }

    static Launch prepare(WorkerSource source) throws InterruptedException {
        try {
            return source.prepare();
        } catch (IOException failure) {
            throw startFailed("Cannot prepare the Python project: " + failure.getMessage(), failure);
        }
    }

    /** The number of threads on which the libraries of a worker of this task or actor may compute. */
    static int threads() {
        return (int) Math.max(1, Providers.get().reservedCpus());
    }

    /** @param variables are set before the parent imports its modules; each set of them needs a parent of its own */
    static ParentProcesses of(Launch launch, Map<String, String> variables) {
        var all = new HashMap<>(variables);
        if (System.getenv(THREADS) == null && !launch.variables().containsKey(THREADS))
            all.putIfAbsent(THREADS, Integer.toString(threads()));
        return ALL.computeIfAbsent(new Key(launch, all), ParentProcesses::new);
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

    /** A parent whose workers still run stays, and so the JVM gets no further job. */
    private static void endAll() {
        IdleWorkers.closeAll();
        ALL.values().forEach(ParentProcesses::end);
    }

    private synchronized void end() {
        if (parent != null) replaced.add(parent);
        replaced.removeIf(ParentProcess::stopIfUnused);
        parent = null;
        ALL.remove(key, this);
    }

    private void checkLater() {
        var _ = CompletableFuture.runAsync(
                this::endUnusedParents,
                CompletableFuture.delayedExecutor(
                        CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread));
    }

    private void endUnusedParents() {
        long nowNanos = System.nanoTime();
        synchronized (this) {
            ParentProcess current = parent;
            if (current == null) return;
            replaced.removeIf(ParentProcess::stopIfUnused);
            if (current.hasChildren() || !replaced.isEmpty()) usedNanos = nowNanos;
            if (nowNanos - usedNanos < MAX_PARENT_IDLE.toNanos()) {
                checkLater();
                return;
            }
            end();
            Libraries.forget(key.launch());
        }
    }

    private static PythonException startFailed(String message, IOException cause) {
        return new PythonException(PythonException.Code.PYTHON_START_FAILED, message, cause);
    }
}
