package io.mobula.executor;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.SubmitLimit;
import io.mobula.core.host.HostedTask;
import io.mobula.core.message.Outcome;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Finds threads for bodies that have their resources. A body runs on the thread that read its message, or on a
 * worker. The core, not this class, limits how many bodies run.
 *
 * <p>A new body wakes no worker while one is awake, so short bodies cost no wake-up. A monitor thread checks the queue
 * at each tick, and wakes another worker if few bodies have started; a long body thus delays the next by a tick or two.
 * If bodies are very short, the monitor puts a worker to sleep, because workers would only contend for cache lines.
 *
 * <p>Long bodies go to workers directly. Beside them a wake-up is cheap, and the monitor's ticks would interrupt them.
 *
 * <p>A body that waits for its children keeps its thread. Workers are therefore added more slowly once there are many:
 * otherwise nested tasks would start hundreds of threads. Only a body that a thread waits for gets a worker at once.
 */
public final class Runner {
    private static final Logger LOG = LazyLogger.of(Runner.class);
    private static final long SPIN_NANOS = 50_000;
    private static final long IDLE_NANOS = 10_000_000_000L;
    private static final long NO_THREAD_PAUSE_NANOS = 1_000_000_000;
    private static final long TICK_NANOS = 200_000;

    /** The interval of the monitor while the queue stays empty. Each tick interrupts a body if all CPUs are busy. */
    private static final long SLOW_TICK_NANOS = 4 * TICK_NANOS;

    /** A longer body counts as this long, so that the average soon forgets it. */
    private static final long LONG_BODY_NANOS = 10 * TICK_NANOS;

    /** From this number of workers on, another is woken only after a delay, and only if a CPU is free. */
    private static final int MANY_WORKERS = 64;

    /**
     * The delay before another worker is woken grows by one tick for each group of this many workers beyond
     * {@link #MANY_WORKERS}.
     */
    private static final int WORKERS_PER_DELAY_TICK = 8;

    /** From this number of workers on, an awaited body gets a virtual thread, so that the system does not limit recursion. */
    private static final int MAX_WORKERS_FOR_AWAITED = 1024;

    private static final int MOST_HESITANT_TICKS = 10;

    /**
     * After this many ticks without a start, a worker is woken in any case: threads that look busy may be blocked on a
     * socket.
     */
    private static final int PATIENT_TICKS = 50;

    private static final int CPUS = Runtime.getRuntime().availableProcessors();
    /** Another worker helps if each starts at most this many bodies in a tick, that is, bodies take 5 µs or more. */
    private static final int WORTH_HELP = 40;

    /** A worker is put to sleep if each starts more bodies than this in a tick, that is, bodies take under 2 µs. */
    private static final int TOO_SHORT = 120;

    /** The number of ticks with an empty queue after which the monitor sleeps. */
    private static final int QUIET_TICKS = 10;

    /** Receives the outcome of a body, on the thread that ran it. */
    @FunctionalInterface
    public interface Ended {
        void ended(HostedTask task, Outcome outcome, long startNanos, long endNanos);
    }

    private final String name;
    private final BodyInvoker invoker;
    private final Ended ended;
    private final ConcurrentLinkedQueue<BodyRun> waiting = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedDeque<Worker> idle = new ConcurrentLinkedDeque<>();
    private final Set<Worker> workers = ConcurrentHashMap.newKeySet();
    /** Workers that run or look for work. */
    private final AtomicInteger awake = new AtomicInteger();

    /** Workers that have found the queue empty, and still look at it. */
    private final AtomicInteger polling = new AtomicInteger();

    private final AtomicInteger count = new AtomicInteger();
    /** The number of started bodies. Approximate, because increments are not atomic. */
    private volatile long begun;

    /** A moving average over about 16 bodies. Approximate, because threads update it without a lock. */
    private long meanBodyNanos;

    /** Set by the monitor to ask one worker to sleep. */
    private volatile boolean oneShouldSleep;

    /**
     * Whether {@link #setRunsQueuedBodies} was ever called. Such threads run most bodies, so the monitor acts only when no body
     * starts.
     */
    private volatile boolean hasHelpingThreads;

    private final Monitor monitor = new Monitor();
    private volatile boolean closed;

    /** No thread is created before this time, because the operating system has refused one. */
    private volatile long noThreadUntilNanos = System.nanoTime();

    /** Set on a thread that will look for work by itself before it blocks. */
    private final ThreadLocal<Boolean> runsQueuedBodies = ThreadLocal.withInitial(() -> false);

    public Runner(String name, BodyInvoker invoker, Ended ended) {
        this.name = name;
        this.invoker = invoker;
        this.ended = ended;
    }

    /**
     * Declares whether the calling thread empties the queue with {@link #runNextIfShort} before it blocks. If so, short
     * bodies that it queues wake no worker.
     */
    public void setRunsQueuedBodies(boolean value) {
        if (!hasHelpingThreads) hasHelpingThreads = true;
        runsQueuedBodies.set(value);
    }

    /** Queues the task's body for the next free thread. */
    public void start(HostedTask task) {
        var run = new BodyRun(task);
        task.run = run;
        start(run);
    }

    /** Runs code that belongs to no task on a thread for bodies: an actor's factory or its {@code close()}, for example. The code must not throw. What it submits never waits for earlier work. */
    @CanIgnoreReturnValue
    public BodyRun start(Consumer<BodyRun> action) {
        var run = new BodyRun(action);
        start(run);
        return run;
    }

    private void start(BodyRun run) {
        waiting.add(run);
        if (hasLongBodies() && assignWorker()) return;
        if (awake.get() != 0 || runsQueuedBodies.get() || !wake()) monitor.watch();
    }

    /** Returns whether a worker will take a queued body without the monitor's help. */
    private boolean assignWorker() {
        if (Thread.currentThread() instanceof Worker self && self.isNextTurnFree && workers.contains(self)) {
            self.isNextTurnFree = false;
            return true;
        }
        return runsQueuedBodies.get() && workers.size() < MANY_WORKERS && wake();
    }

    /** Wakes an idle worker or starts a new one. Returns false if no thread could be created. */
    @CanIgnoreReturnValue
    private boolean wake() {
        Worker worker = idle.pollFirst();
        if (worker != null) {
            worker.called = true;
            awake.incrementAndGet();
            LockSupport.unpark(worker);
        } else if (!closed) {
            if (System.nanoTime() < noThreadUntilNanos) return false;
            awake.incrementAndGet();
            try {
                new Worker(name + "-" + count.incrementAndGet()).start();
            } catch (OutOfMemoryError noThread) {
                awake.decrementAndGet();
                noThreadUntilNanos = System.nanoTime() + NO_THREAD_PAUSE_NANOS;
                LOG.error("Could not create a thread; tasks stay queued until one is available", noThread);
                return false;
            }
        }
        return true;
    }

    public void interrupt(HostedTask task) {
        if (task.run instanceof BodyRun run) run.interrupt();
    }

    /** Runs one waiting body on this thread. Returns false if there is none, or if the bodies are long. */
    public boolean runNextIfShort() {
        return !hasLongBodies() && runNext(null);
    }

    /** @param worker the calling thread, if it will look for another body after this one */
    private boolean runNext(@Nullable Worker worker) {
        for (BodyRun run; (run = waiting.poll()) != null; ) {
            if (run.claim()) {
                if (worker != null) worker.endPolling();
                run(run, worker);
                var _ = Thread.interrupted(); // an interrupt left by user code must not reach the next body
                return true;
            }
        }
        return false;
    }

    /**
     * Gets a thread for a queued body that the caller waits for, sooner than the monitor would. Returns false if the
     * body has begun, or if a worker is about to take it.
     */
    public boolean wakeFor(HostedTask task) {
        if (polling.get() > 0 || !(task.run instanceof BodyRun run) || run.isClaimed()) return false;
        if ((workers.size() < MAX_WORKERS_FOR_AWAITED || !idle.isEmpty()) && wake()) return true;
        Threads.virtual(name + "-" + count.incrementAndGet()).start(() -> {
            if (waiting.remove(run) && run.claim()) run(run, null);
        });
        return true;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // the monitor needs only an approximate count
    private void run(BodyRun run, @Nullable Worker worker) {
        begun++;
        long start = System.nanoTime();
        run.times.startNanos = start;
        HostedTask task = run.task;
        Outcome outcome = null;
        try {
            if (task == null) SubmitLimit.exempt(run::runAction);
            else outcome = invoker.invoke(task, run);
        } finally {
            run.end();
        }
        if (task == null || outcome == null) return;
        long end = System.nanoTime();
        meanBodyNanos += (Math.min(end - start, LONG_BODY_NANOS) - meanBodyNanos) / 16;
        if (worker != null) worker.isNextTurnFree = true;
        ended.ended(task, outcome, start, end);
        if (worker != null) worker.isNextTurnFree = false;
    }

    /** Whether the recent bodies have taken more than a tick on average. */
    public boolean hasLongBodies() {
        return meanBodyNanos > TICK_NANOS;
    }

    public void close() {
        closed = true;
        monitor.close();
        for (Worker worker; (worker = idle.pollFirst()) != null; ) {
            worker.called = true;
            LockSupport.unpark(worker);
        }
    }

    private final class Worker extends Thread {
        private volatile boolean called;

        /** True while it reports the end of a body, until that has queued another. Confined to this thread. */
        private boolean isNextTurnFree;

        /** Whether {@link #polling} counts this worker. Confined to this thread. */
        private boolean isPolling;

        Worker(String name) {
            super(null, null, name, 0, false);
            setDaemon(true);
        }

        @Override
        public void run() {
            workers.add(this);
            try {
                while (!closed) {
                    boolean leaves = false;
                    while (!leaves && runNext(this)) leaves = oneShouldSleep;
                    if (leaves) {
                        oneShouldSleep = false;
                        monitor.watch(); // a queued body may have counted on this worker
                    }
                    if ((leaves || !pollBriefly()) && !sleepUntilWoken(leaves)) return;
                }
            } finally {
                workers.remove(this);
            }
        }

        /**
         * Polls the queue briefly before the worker sleeps. Yields, because two spinning threads on one core starve
         * each other.
         */
        @SuppressWarnings("ThreadPriorityCheck")
        private boolean pollBriefly() {
            if (!isPolling) polling.incrementAndGet();
            isPolling = true;
            long end = System.nanoTime() + SPIN_NANOS;
            do {
                if (!waiting.isEmpty()) return true;
                Thread.yield();
            } while (System.nanoTime() < end);
            return false;
        }

        private void endPolling() {
            if (isPolling) polling.decrementAndGet();
            isPolling = false;
        }

        /**
         * Sleeps until woken; the waking thread counts this worker as awake. Returns false if the worker was idle for
         * so long that it should end.
         *
         * @param leaves whether to sleep even if bodies are queued
         */
        private boolean sleepUntilWoken(boolean leaves) {
            endPolling();
            called = false;
            awake.decrementAndGet();
            idle.addFirst(this);
            if (!leaves && !waiting.isEmpty() && idle.remove(this)) { // a body arrived after the search
                awake.incrementAndGet();
                return true;
            }
            long end = System.nanoTime() + IDLE_NANOS;
            while (!called && !closed) {
                long left = end - System.nanoTime();
                if (left <= 0 && idle.remove(this)) return false;
                LockSupport.parkNanos(Runner.this, Math.max(left, SPIN_NANOS));
            }
            return true;
        }
    }

    /** Adjusts the number of awake workers, so that no queued body waits behind long ones. */
    private final class Monitor {
        private volatile @Nullable Thread thread;
        private volatile boolean resting = true;
        /** Consecutive ticks in which bodies were queued and none started. Confined to the monitor's thread. */
        private int stuck;

        void watch() {
            if (resting) start();
        }

        private synchronized void start() {
            if (!resting || closed) return;
            resting = false;
            Thread present = thread;
            if (present == null) thread = Threads.daemon(name + "-monitor").start(this::run);
            else LockSupport.unpark(present);
        }

        private void run() {
            long seen = begun;
            boolean waited = false;
            for (int quiet = 0; !closed; ) {
                boolean slow = quiet > 1 && hasHelpingThreads;
                LockSupport.parkNanos(this, slow ? SLOW_TICK_NANOS : TICK_NANOS);
                long now = begun;
                boolean waits = !waiting.isEmpty();
                if (!slow) adjustWorkers(now - seen, waits, waited);
                quiet = waits ? 0 : quiet + 1;
                waited = waits;
                seen = now;
                if (quiet < QUIET_TICKS) continue;
                resting = true;
                while (resting && waiting.isEmpty() && !closed) LockSupport.park(this);
                resting = false;
                quiet = 0;
            }
        }

        /**
         * Decides at one tick whether to wake a worker or to put one to sleep.
         *
         * @param waited whether bodies were also queued at the previous tick
         */
        private void adjustWorkers(long bodies, boolean waits, boolean waited) {
            int busy = awake.get();
            stuck = waits && bodies == 0 ? stuck + 1 : 0;
            boolean few = waited && !hasHelpingThreads && bodies <= (long) WORTH_HELP * busy;
            if (waits && (bodies == 0 || few)) {
                if (stuck < PATIENT_TICKS && !oneMoreHelps()) return;
                wake();
                stuck = 0;
            } else if (busy > 1 && bodies > (long) TOO_SHORT * busy) {
                oneShouldSleep = true;
            }
        }

        private boolean oneMoreHelps() {
            int beyond = workers.size() - MANY_WORKERS;
            if (beyond < 0) return true;
            if (stuck < Math.min(MOST_HESITANT_TICKS, 1 + beyond / WORKERS_PER_DELAY_TICK)) return false;
            int busy = 0;
            for (Worker worker : workers)
                if (worker.getState() == Thread.State.RUNNABLE && ++busy >= CPUS) return false;
            return true;
        }

        void close() {
            LockSupport.unpark(thread);
        }
    }
}
