package io.mobula.run.duty;

import io.mobula.run.host.Threads;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls workers when they are due, each on a thread of its own. A worker that waits costs no thread and no time. */
final class WorkerTable {
    private static final long RETRY_MILLIS = 5_000;
    /** A jump of the clock is noticed within this time. */
    private static final long CLOCK_CHECK_MILLIS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(WorkerTable.class);

    private static final class Entry {
        final String stream;
        final Worker worker;

        /** The answer of the latest call. */
        Wake wake = Wake.NEVER;

        boolean isWorking;
        /** Whether the worker was woken during its call. */
        boolean isWokenAgain;

        /** The latest failure, so that it is logged once. Only the working thread uses it. */
        String failure = "";

        Entry(String stream, Worker worker) {
            this.stream = stream;
            this.worker = worker;
        }
    }

    private final LongSupplier clockMillis;
    private final Map<String, Entry> entries = new HashMap<>();
    private final TreeSet<Entry> byTime = new TreeSet<>(
            Comparator.<Entry>comparingLong(entry -> entry.wake.atMillis()).thenComparing(entry -> entry.stream));
    private final Map<String, Set<Entry>> byWorkflow = new HashMap<>();
    private volatile boolean closed;

    WorkerTable(LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
    }

    /** Wakes the worker of a stream, and makes it if there is none. */
    synchronized void changed(String stream, Supplier<Worker> worker) {
        wake(entries.computeIfAbsent(stream, _ -> new Entry(stream, worker.get())));
    }

    synchronized void remove(String stream) {
        Entry entry = entries.remove(stream);
        if (entry != null) setWake(entry, Wake.NEVER);
    }

    synchronized boolean watchesRuns() {
        return !byWorkflow.isEmpty();
    }

    /** Waits until a worker watches runs. Returns false if the table is closed first. */
    synchronized boolean awaitWatcher() {
        while (!closed && !watchesRuns()) pause(CLOCK_CHECK_MILLIS);
        return !closed;
    }

    synchronized void wakeWatchers() {
        runsChanged(byWorkflow.keySet());
    }

    synchronized void runsChanged(Set<String> workflows) {
        for (String workflow : workflows)
            byWorkflow.getOrDefault(workflow, Set.of()).forEach(this::wake);
        if (!workflows.isEmpty())
            byWorkflow.getOrDefault(Wake.ANY_WORKFLOW, Set.of()).forEach(this::wake);
    }

    /** Wakes the workers at their times, until the table is closed. */
    synchronized void followClock() {
        for (long before = Long.MIN_VALUE; !closed; ) {
            long now = clockMillis.getAsLong();
            // After the clock was set back, every time that a worker has asked for may be too late.
            long upTo = now < before ? Long.MAX_VALUE : now;
            before = now;
            while (!byTime.isEmpty() && byTime.getFirst().wake.atMillis() <= upTo) wake(byTime.removeFirst());
            long next =
                    byTime.isEmpty() ? Long.MAX_VALUE : byTime.getFirst().wake.atMillis();
            pause(Math.min(next, now + CLOCK_CHECK_MILLIS) - now);
        }
    }

    @SuppressWarnings("WaitNotInLoop") // the callers have the loops
    private synchronized void pause(long millis) {
        try {
            wait(millis);
        } catch (InterruptedException ignored) {
            // Only close() ends the loops.
        }
    }

    private synchronized void wake(Entry entry) {
        if (closed || !entry.equals(entries.get(entry.stream))) return;
        entry.isWokenAgain = entry.isWorking;
        if (entry.isWorking) return;
        entry.isWorking = true;
        Threads.start(() -> finish(entry, call(entry)));
    }

    private Wake call(Entry entry) {
        try {
            Wake next = entry.worker.work();
            entry.failure = "";
            return next;
        } catch (RuntimeException | Error failure) {
            if (!closed && !failure.toString().equals(entry.failure))
                LOG.warn("{} cannot continue at the moment: {}", entry.stream, failure.toString());
            entry.failure = failure.toString();
            return Wake.NEVER.orAt(clockMillis.getAsLong() + RETRY_MILLIS);
        }
    }

    private synchronized void finish(Entry entry, Wake next) {
        entry.isWorking = false;
        if (!entry.equals(entries.get(entry.stream))) return;
        // A run may have changed after the worker has looked, and before this table has begun to watch for it.
        boolean beginsToWatch = next.runsOf().isPresent() && !next.runsOf().equals(entry.wake.runsOf());
        setWake(entry, next);
        if (beginsToWatch) notifyAll();
        if (entry.isWokenAgain || beginsToWatch || next.atMillis() <= clockMillis.getAsLong()) wake(entry);
        else next.signal().ifPresent(signal -> wakeOn(signal, entry, next));
    }

    private void wakeOn(CompletableFuture<?> signal, Entry entry, Wake asked) {
        var _ = signal.whenCompleteAsync((_, _) -> wakeIfWaiting(entry, asked), Threads::start);
    }

    private synchronized void wakeIfWaiting(Entry entry, Wake asked) {
        if (entry.wake.equals(asked)) wake(entry);
    }

    private void setWake(Entry entry, Wake next) {
        byTime.remove(entry);
        entry.wake
                .runsOf()
                .ifPresent(workflow -> byWorkflow.computeIfPresent(workflow, (_, watchers) -> {
                    watchers.remove(entry);
                    return watchers.isEmpty() ? null : watchers;
                }));
        entry.wake = next;
        if (next.atMillis() != Long.MAX_VALUE) byTime.add(entry);
        if (!byTime.isEmpty() && byTime.getFirst().equals(entry)) notifyAll();
        next.runsOf()
                .ifPresent(workflow -> byWorkflow
                        .computeIfAbsent(workflow, _ -> new HashSet<>())
                        .add(entry));
    }

    /** Starts no more calls. Those under way continue. */
    void close() {
        closed = true;
    }
}
