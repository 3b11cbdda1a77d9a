package io.mobula.attach.server;

import io.mobula.attach.message.AttachTiming;
import io.mobula.attach.message.NodeStatus.HomeDriver;
import io.mobula.attach.server.LeaseTable.LeasedDriver;
import io.mobula.attach.server.LeaseTable.Verdict;
import io.mobula.control.client.ControlClient;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.place.BrokenPair;
import io.mobula.probe.LocalProcesses;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import io.mobula.watch.ClusterNews;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * The drivers that have this node as their home. The node confirms to the control log that they live, as long as it
 * hears from them and their connections hold.
 *
 * <p>Thread safety: any thread.
 */
public final class DriverLeases implements AutoCloseable {
    /** The interval of checks whether the process of a disconnected driver still runs. */
    private static final Duration LOOK_INTERVAL = Duration.ofMillis(50);

    private static final Logger LOG = LazyLogger.of(DriverLeases.class);

    private final ScheduledExecutorService scheduler = Threads.scheduler("mobula-driver-leases");

    private final ControlClient control;

    /** Guarded by this, like all fields below. */
    private final LeaseTable table;

    /** Closes the connection that holds the driver's lease. */
    private final Map<ProcessId, Runnable> holders = new HashMap<>();

    /** The last death that each driver has confirmed. Repeated to the log when the node represents the driver again. */
    private final Map<ProcessId, Long> confirmed = new HashMap<>();

    /** The latest report of each driver on its tasks and actors that wait for capacity. */
    private final Map<ProcessId, List<String>> waits = new HashMap<>();

    private final Map<ProcessId, Map<Demand, Integer>> queued = new HashMap<>();
    private final Map<ProcessId, List<BrokenPair>> brokenPairs = new HashMap<>();

    private Optional<Future<?>> nextLook = Optional.empty();

    /**
     * Begins without any leases.
     *
     * @param hostId the id of this node's machine, as drivers on it report it
     * @param timing its grace is the time for which a disconnected driver's process is watched; must not be shorter
     * than the control log's driver grace
     */
    public DriverLeases(ControlClient control, String hostId, AttachTiming timing) {
        this.control = control;
        this.table = new LeaseTable(
                new LeaseTable.Host(hostId, LocalProcesses.hostName()),
                new LeaseTable.Limits(timing.quiet().toNanos(), timing.grace().toNanos(), LOOK_INTERVAL.toNanos()),
                // In this process, the thread that asks always runs.
                pid -> pid != ProcessHandle.current().pid() && LocalProcesses.wantsCpu(pid));
    }

    /** A connection's lease of its driver. */
    final class Lease implements Attached {
        private final ProcessId driver;
        private final long holder;
        private volatile boolean isExiting;

        private Lease(ProcessId driver, long holder) {
            this.driver = driver;
            this.holder = holder;
        }

        @Override
        public ProcessId process() {
            return driver;
        }

        @Override
        public void messageReceived() {
            synchronized (DriverLeases.this) {
                if (!table.messageReceived(driver, holder, System.nanoTime())) return;
                control.confirm(driver, confirmed.getOrDefault(driver, 0L));
                look();
            }
        }

        @Override
        public void confirm(long index) {
            synchronized (DriverLeases.this) {
                if (!table.holds(driver, holder)) return;
                confirmed.merge(driver, index, Math::max);
                control.confirm(driver, index);
            }
        }

        @Override
        public void waits(List<String> texts) {
            synchronized (DriverLeases.this) {
                if (table.holds(driver, holder)) waits.put(driver, texts);
            }
        }

        @Override
        public void queued(Map<Demand, Integer> tasks) {
            synchronized (DriverLeases.this) {
                if (table.holds(driver, holder)) queued.put(driver, tasks);
            }
        }

        @Override
        public void brokenPairs(List<BrokenPair> pairs) {
            synchronized (DriverLeases.this) {
                if (table.holds(driver, holder)) brokenPairs.put(driver, pairs);
            }
        }

        @Override
        public CompletionStage<Void> goodbye() {
            return control.driverDied(driver, Cause.LEFT, "its program closed the session");
        }

        @Override
        public void exits() {
            isExiting = true;
        }

        @Override
        public void connectionLost() {
            synchronized (DriverLeases.this) {
                if (!table.connectionLost(driver, holder, System.nanoTime())) return;
                if (isExiting) report(new Verdict.Ended(driver, ClusterNews.PROGRAM_EXITED));
                forget(driver);
                if (!table.outlastsConnection(driver)) control.release(driver);
                look(); // check at once, because the process may have ended with its connection
            }
        }
    }

    /**
     * Gives a driver's lease to a connection.
     *
     * @param handled the last death that the driver has confirmed
     * @param evict called when another connection takes the lease
     */
    synchronized Lease take(LeasedDriver leased, long handled, Runnable evict) {
        long holder = table.take(leased, System.nanoTime());
        Runnable before = holders.put(leased.process(), evict);
        if (before != null) before.run();
        confirmed.put(leased.process(), handled);
        control.confirm(leased.process(), handled);
        look();
        return new Lease(leased.process(), holder);
    }

    /** Closes the connections of all drivers, so that they look for another home. */
    public void evictAll() {
        List<Runnable> connections;
        synchronized (this) {
            connections = List.copyOf(holders.values());
        }
        if (connections.isEmpty()) return;
        LOG.warn("This node reaches neither the control log nor other nodes, so its drivers look for another home");
        connections.forEach(Runnable::run);
    }

    /** Removes a driver that the control log has declared dead. */
    synchronized void died(ProcessId driver) {
        table.died(driver);
        forget(driver);
        if (!driver.isNode()) control.release(driver); // a confirmation may have been sent meanwhile
    }

    /** The peers that the drivers of this home cannot reach directly. */
    synchronized List<BrokenPair> brokenPairs() {
        return brokenPairs.values().stream().flatMap(List::stream).toList();
    }

    /** The sum of these waiting tasks and those of the drivers. */
    synchronized Map<Demand, Integer> queuedTasksAnd(Map<Demand, Integer> others) {
        var all = new LinkedHashMap<>(others);
        for (var tasks : queued.values()) tasks.forEach((demand, count) -> all.merge(demand, count, Integer::sum));
        return all;
    }

    /** The drivers of users' programs. */
    public synchronized List<HomeDriver> held() {
        return table.held().stream()
                .filter(driver -> !driver.isControlApi())
                .map(driver -> driver.waitingFor(waits.getOrDefault(driver.process(), List.of())))
                .toList();
    }

    private void look() {
        List<Verdict> verdicts;
        synchronized (this) {
            long now = System.nanoTime();
            verdicts = table.tick(now, LocalProcesses::runs);
            // Keep the lock: a driver that is heard in the next moment must not be released afterwards.
            for (Verdict verdict : verdicts)
                if (verdict instanceof Verdict.BecameQuiet(ProcessId driver)) control.release(driver);
            nextLook.ifPresent(superseded -> superseded.cancel(false));
            nextLook = Optional.empty();
            table.untilNextNanos(now).ifPresent(this::again);
        }
        for (Verdict verdict : verdicts) if (verdict instanceof Verdict.Ended ended) report(ended);
    }

    private void report(Verdict.Ended ended) {
        control.driverDied(ended.driver(), Cause.SESSION_LOST, ended.detail()).whenComplete((_, failure) -> {
            if (failure != null)
                LOG.warn(
                        "Could not record the end of {} in the control log. The log will notice it by itself",
                        ended.driver(),
                        failure);
        });
    }

    private void again(long nanos) {
        try {
            nextLook = Optional.of(scheduler.schedule(this::look, nanos, TimeUnit.NANOSECONDS));
        } catch (RejectedExecutionException closed) {
            LOG.debug("This node no longer watches drivers, because it is stopping");
        }
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
    }

    private void forget(ProcessId driver) {
        holders.remove(driver);
        confirmed.remove(driver);
        waits.remove(driver);
        queued.remove(driver);
        brokenPairs.remove(driver);
    }
}
