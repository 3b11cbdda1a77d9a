package io.mobula.python.remote;

import io.mobula.api.Gpus;
import io.mobula.api.spi.Providers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The workers of this JVM that wait for further tasks of one program, with the same variables and number of threads.
 *
 * <p>Thread safety: any thread.
 */
record IdleWorkers(String program, Map<String, String> variables, int threads) {
    private static final Duration MAX_IDLE = Duration.ofMinutes(1);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    /** Tasks that wait for others, or need a part of a CPU, leave more workers than there are CPUs. */
    private static final int MAX_WORKERS = 8 * Runtime.getRuntime().availableProcessors();

    private record Idle(IdleWorkers kind, Worker worker, long sinceNanos) {}

    /** The last worker that was given back is first, so that surplus workers grow old. */
    private static final Deque<Idle> ALL = new ArrayDeque<>();

    /** Guarded by {@link #ALL}. */
    private static boolean isCheckDue;

    static IdleWorkers of(Program program) {
        return new IdleWorkers(program.id(), program.variables(), (int)
                Math.max(1, Providers.get().reservedCpus()));
    }

    /** Starts a worker if none is idle, or if the task has GPUs. */
    Worker take(Peer.Scope scope) throws IOException, InterruptedException {
        Optional<Worker> idle = Gpus.current().isEmpty() ? poll() : Optional.empty();
        idle.ifPresent(worker -> worker.workFor(scope));
        return idle.isPresent() ? idle.get() : Worker.start(scope);
    }

    private Optional<Worker> poll() {
        synchronized (ALL) {
            for (Iterator<Idle> each = ALL.iterator(); each.hasNext(); ) {
                Idle idle = each.next();
                if (!idle.kind.equals(this)) continue;
                each.remove();
                if (idle.worker.isAlive()) return Optional.of(idle.worker);
            }
            return Optional.empty();
        }
    }

    void giveBack(Worker worker) {
        if (!worker.isAlive()) return;
        worker.forgetTask();
        synchronized (ALL) {
            ALL.addFirst(new Idle(this, worker, System.nanoTime()));
            if (ALL.size() > MAX_WORKERS) closeOldest();
            if (!isCheckDue) closeUnused();
        }
    }

    private static void closeUnused() {
        synchronized (ALL) {
            while (!ALL.isEmpty() && System.nanoTime() - ALL.getLast().sinceNanos > MAX_IDLE.toNanos()) closeOldest();
            isCheckDue = !ALL.isEmpty();
            if (isCheckDue)
                CompletableFuture.delayedExecutor(CHECK_INTERVAL.toSeconds(), TimeUnit.SECONDS)
                        .execute(IdleWorkers::closeUnused);
        }
    }

    private static void closeOldest() {
        Thread.startVirtualThread(ALL.removeLast().worker::close);
    }
}
