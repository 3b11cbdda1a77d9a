package io.mobula.session;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.error.MobulaException;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Outcome;
import io.mobula.core.owner.OwnedTask;
import io.mobula.process.Cell;
import io.mobula.process.LocalProcess;
import io.mobula.session.error.InterruptedWaits;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Blocks a thread until a cell has ended. While it waits, the thread reads the answer from the connection to the task's
 * host. A waiting task gives up its CPU.
 *
 * <p>A waiting thread never runs a body, which would share its thread-locals, scoped values, interrupt flag and locks.
 */
public final class BlockingWaits {
    private static final long SPIN_NANOS = 30_000;

    /**
     * The time until a waiting thread first checks whether its task has moved to another host, so that it can read that
     * host's connection. The time doubles after each check, because hundreds of threads may wait and the task's end
     * wakes them anyway.
     */
    private static final long LOOK_AGAIN_NANOS = 2_000_000;

    private static final long RAREST_LOOK_NANOS = 64 * LOOK_AGAIN_NANOS;
    /** With more open tasks than this, a program's thread sleeps for {@link #NAP_NANOS} before it watches its task. */
    private static final int MANY_OPEN_TASKS = 256;

    private static final long NAP_NANOS = 50_000;

    private BlockingWaits() {}

    /** Gives up the CPU of this thread's task for a wait in a library. The returned action ends the wait. */
    public static Runnable lendCpus() {
        RunningTask running = RunningTask.current();
        if (running == null) return () -> {};
        running.blocked();
        return running::resumed;
    }

    /** Waits for the outcome; null at the deadline. */
    static @Nullable Outcome forCell(LocalProcess process, Cell cell, long deadlineNanos) {
        Outcome outcome = cell.outcome();
        if (outcome != null) return outcome;
        RunningTask running = RunningTask.current();
        if (running == null) {
            if (process.isAlone() && process.openTasks() > MANY_OPEN_TASKS) {
                nap(deadlineNanos);
                if (cell.isDone()) return cell.outcome();
            }
            return block(process, cell, deadlineNanos);
        }
        CpuReturn cpu = null;
        try {
            HostedTask task = running.actor() == null ? running.task() : null;
            // The child starts out of turn, so that few tasks of a tree wait at a time (TASK-10).
            if (task != null
                    && deadlineNanos == Long.MAX_VALUE
                    && !running.isCancelled()
                    && cell.local() instanceof OwnedTask child) process.core().childAwaited(task, child);
            running.blocked(cell);
            if (task != null) cpu = CpuReturn.atEndOf(cell, process, task);
            return block(process, cell, deadlineNanos);
        } finally {
            if (cpu != null) cpu.cancel();
            running.resumed();
        }
    }

    /**
     * Sleeps briefly while the workers run many short tasks. Each look at their progress would cost them as much as a
     * task; in this pause they run about a hundred.
     */
    private static void nap(long deadlineNanos) {
        LockSupport.parkNanos(Math.min(NAP_NANOS, deadlineNanos - System.nanoTime()));
    }

    /** Waits until an element arrives or the stream ends; false at the deadline. */
    static boolean forElements(LocalProcess process, Cell end, ElementQueue<?> queue, long deadlineNanos) {
        RunningTask running = RunningTask.current();
        if (running != null) running.blocked(end);
        queue.awaitedBy(Thread.currentThread());
        try {
            return awaitElements(process, end, queue, deadlineNanos);
        } finally {
            if (running != null) running.resumed();
        }
    }

    private static boolean awaitElements(LocalProcess process, Cell end, ElementQueue<?> queue, long deadlineNanos) {
        BooleanSupplier met = () -> end.isDone() || queue.isClosed() || !queue.isEmpty();
        while (!met.getAsBoolean()) {
            if (Thread.currentThread().isInterrupted())
                throw InterruptedWaits.exception("Waiting for an element of " + end.name());
            long left = deadlineNanos - System.nanoTime();
            if (left <= 0) return false;
            if (read(process, end, met, deadlineNanos)) continue;
            LockSupport.parkNanos(end, Math.min(left, LOOK_AGAIN_NANOS));
        }
        return true;
    }

    /** Waits for the future's value without a deadline. */
    public static <T> T forFuture(CompletableFuture<T> future, String what) {
        return Objects.requireNonNull(forFuture(future, what, Long.MAX_VALUE));
    }

    /**
     * Waits for the future's value; null at the deadline. Throws the {@code MobulaException} that the future failed
     * with.
     */
    static <T> @Nullable T forFuture(CompletableFuture<T> future, String what, long deadlineNanos) {
        RunningTask running = future.isDone() ? null : RunningTask.current();
        if (running != null) running.blocked();
        try {
            if (deadlineNanos == Long.MAX_VALUE) return future.get();
            return future.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            return null;
        } catch (InterruptedException e) {
            throw InterruptedWaits.exception(what);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof MobulaException worded) throw worded;
            throw new IllegalStateException(what + " failed: " + e.getCause(), e.getCause());
        } finally {
            if (running != null) running.resumed();
        }
    }

    private static @Nullable Outcome block(LocalProcess process, Cell cell, long deadlineNanos) {
        process.requestOutcome(cell);
        Thread waiter = Thread.currentThread();
        // A waiting body occupies a worker, so there may be no other. A program's task has usually woken one already.
        boolean hasWoken = RunningTask.current() != null && wakeWorker(process, cell);
        spin(process, cell, deadlineNanos);
        if (cell.isDone()) return cell.outcome();
        if (!hasWoken) wakeWorker(process, cell);
        var call = new Cell.Registration(_ -> LockSupport.unpark(waiter));
        cell.onEnd(call);
        try {
            for (long pause = LOOK_AGAIN_NANOS; !cell.isDone(); pause = Math.min(2 * pause, RAREST_LOOK_NANOS)) {
                if (waiter.isInterrupted()) throw InterruptedWaits.exception("Waiting for " + cell.name());
                long left = deadlineNanos - System.nanoTime();
                if (left <= 0) break;
                if (read(process, cell, cell::isDone, deadlineNanos)) continue;
                LockSupport.parkNanos(cell, Math.min(left, pause));
            }
            return cell.outcome();
        } finally {
            call.cancel(); // otherwise each wait would leave a registration behind
        }
    }

    @CanIgnoreReturnValue
    private static boolean wakeWorker(LocalProcess process, Cell cell) {
        return cell.local() instanceof HostedTask task && process.runner().wakeFor(task);
    }

    @SuppressWarnings("ThreadPriorityCheck") // without yielding, the thread could starve the one that it waits for
    private static void spin(LocalProcess process, Cell cell, long deadlineNanos) {
        if (cell.host() != null && !process.self().equals(cell.host())) return;
        long end = Math.min(deadlineNanos, System.nanoTime() + SPIN_NANOS);
        while (!cell.isDone() && System.nanoTime() < end) Thread.yield();
    }

    /** Reads answers from the connection to the task's host. Returns false if this thread could not read. */
    private static boolean read(LocalProcess process, Cell cell, BooleanSupplier met, long deadlineNanos) {
        ProcessId host = cell.host();
        if (host == null || host.equals(process.self())) return false;
        try {
            return process.links().await(host, () -> met.getAsBoolean() || !host.equals(cell.host()), deadlineNanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw InterruptedWaits.exception("Waiting for " + cell.name());
        }
    }
}
