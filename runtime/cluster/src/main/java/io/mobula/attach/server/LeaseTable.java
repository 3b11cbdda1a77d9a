package io.mobula.attach.server;

import io.mobula.attach.message.NodeStatus.HomeDriver;
import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * Decides which drivers this node represents and which have ended. It is pure: time is passed in.
 *
 * <p>A connected driver sends regular signs of life. After a short silence the node stops confirming to the control log
 * that the driver lives, although the connection keeps its lease. So the leader counts the grace period from the last
 * sign of life. With the next sign, the node confirms again.
 *
 * <p>A silent driver on this machine is still confirmed while it wants a CPU at every check, because it is starved or collects garbage. That lasts even if the silence ends its connection.
 *
 * <p>A disconnected driver's process is watched for the grace period. While it runs, only the log's leader may declare
 * the driver dead, because it may have found another home (ATT-3).
 */
final class LeaseTable {
    /** The number of graces for which a starved driver is confirmed. */
    private static final int STARVED_GRACES = 8;

    /**
     * The machine of this node.
     *
     * @param name for messages
     */
    record Host(String id, String name) {}

    private final Host host;
    private final Limits limits;
    private final LongPredicate wantsCpu;
    private final Map<ProcessId, Entry> entries = new TreeMap<>();
    private long lastHolder;

    /**
     * The lease of one driver.
     *
     * @param holder the number of the connection that holds the lease; later connections have larger numbers
     */
    private record Entry(LeasedDriver leased, long holder, Phase phase) {
        Entry in(Phase next) {
            return new Entry(leased, holder, next);
        }
    }

    private sealed interface Phase {
        /** A connection holds the lease. */
        sealed interface Held extends Phase {}

        record Active(long heardNanos) implements Held {}

        record Quiet() implements Held {}

        /** Silent since {@code heardNanos}, but still confirmed. */
        record Starved(long heardNanos) implements Held {}

        /** Like {@link Starved}, after the loss of the connection. */
        record StarvedAndDisconnected(long heardNanos) implements Phase {}

        record Disconnected(long untilNanos) implements Phase {}
    }

    /**
     * A driver for which this node holds or has held the lease.
     *
     * @param hostId the id of the driver's machine
     */
    record LeasedDriver(HomeDriver driver, String hostId) {
        ProcessId process() {
            return driver.process();
        }
    }

    /** An action that is due. */
    sealed interface Verdict {
        /** Declare the driver dead, because its process has ended. */
        record Ended(ProcessId driver, String detail) implements Verdict {}

        /** Stop confirming that the driver lives. */
        record BecameQuiet(ProcessId driver) implements Verdict {}
    }

    /**
     * The time limits.
     *
     * @param quietNanos the silence after which a node stops confirming that a driver lives
     * @param graceNanos the time for which a disconnected driver's process is watched
     * @param lookNanos the interval of these checks
     */
    record Limits(long quietNanos, long graceNanos, long lookNanos) {}

    /** @param wantsCpu tells for a process id whether the process runs or waits for a CPU */
    LeaseTable(Host host, Limits limits, LongPredicate wantsCpu) {
        this.wantsCpu = wantsCpu;
        this.host = host;
        this.limits = limits;
    }

    /** Takes the lease from its present holder. @return the new holder's number */
    long take(LeasedDriver leased, long nowNanos) {
        entries.put(leased.process(), new Entry(leased, ++lastHolder, new Phase.Active(nowNanos)));
        return lastHolder;
    }

    boolean holds(ProcessId driver, long holder) {
        Entry entry = entries.get(driver);
        return entry != null && entry.holder() == holder && entry.phase() instanceof Phase.Held;
    }

    /**
     * Notes a sign of life from the holder's connection. @return whether the driver had been silent, so that the node
     * must confirm it again
     */
    boolean messageReceived(ProcessId driver, long holder, long nowNanos) {
        if (!holds(driver, holder)) return false;
        Entry before = entries.get(driver);
        entries.put(driver, new Entry(before.leased(), holder, new Phase.Active(nowNanos)));
        return before.phase() instanceof Phase.Quiet;
    }

    /** Notes that the holder's connection is lost. @return whether it held the lease until now */
    boolean connectionLost(ProcessId driver, long holder, long nowNanos) {
        if (!holds(driver, holder)) return false;
        Entry entry = entries.get(driver);
        Phase next = entry.phase() instanceof Phase.Starved(long heardNanos)
                ? new Phase.StarvedAndDisconnected(heardNanos)
                : new Phase.Disconnected(nowNanos + limits.graceNanos());
        entries.put(driver, entry.in(next));
        return true;
    }

    /** Whether the node goes on confirming this driver although its connection is lost. */
    boolean outlastsConnection(ProcessId driver) {
        Entry entry = entries.get(driver);
        return entry != null && entry.phase() instanceof Phase.StarvedAndDisconnected;
    }

    /** Removes a driver that the control log has declared dead. */
    void died(ProcessId driver) {
        entries.remove(driver);
    }

    /**
     * Returns drivers that have become silent, and disconnected drivers whose process has ended. The latter are
     * removed, and so are disconnected drivers whose grace period is over.
     */
    List<Verdict> tick(long nowNanos, LongPredicate processRuns) {
        var verdicts = new ArrayList<Verdict>();
        for (var each = entries.entrySet().iterator(); each.hasNext(); ) {
            var entry = each.next();
            LeasedDriver leased = entry.getValue().leased();
            switch (entry.getValue().phase()) {
                case Phase.Quiet _ -> {}
                case Phase.Active(long heardNanos) -> {
                    if (nowNanos - heardNanos >= limits.quietNanos())
                        entry.setValue(silent(entry.getValue(), heardNanos, nowNanos, verdicts));
                }
                case Phase.Starved(long heardNanos) ->
                    entry.setValue(silent(entry.getValue(), heardNanos, nowNanos, verdicts));
                case Phase.StarvedAndDisconnected(long heardNanos) -> {
                    if (isStarved(leased, nowNanos - heardNanos)) continue;
                    verdicts.add(new Verdict.BecameQuiet(leased.process()));
                    entry.setValue(entry.getValue().in(new Phase.Disconnected(nowNanos + limits.graceNanos())));
                }
                case Phase.Disconnected(long untilNanos) -> {
                    Optional<Verdict> ended = ended(leased, processRuns);
                    ended.ifPresent(verdicts::add);
                    if (ended.isPresent() || nowNanos - untilNanos >= 0) each.remove();
                }
            }
        }
        return verdicts;
    }

    private Entry silent(Entry entry, long heardNanos, long nowNanos, List<Verdict> verdicts) {
        if (isStarved(entry.leased(), nowNanos - heardNanos)) return entry.in(new Phase.Starved(heardNanos));
        verdicts.add(new Verdict.BecameQuiet(entry.leased().process()));
        return entry.in(new Phase.Quiet());
    }

    private boolean isStarved(LeasedDriver leased, long silentNanos) {
        return leased.hostId().equals(host.id())
                && silentNanos < STARVED_GRACES * limits.graceNanos()
                && wantsCpu.test(leased.driver().pid());
    }

    private Optional<Verdict> ended(LeasedDriver leased, LongPredicate processRuns) {
        long pid = leased.driver().pid();
        if (!leased.hostId().equals(host.id()) || processRuns.test(pid)) return Optional.empty();
        return Optional.of(new Verdict.Ended(leased.process(), "process " + pid + " on " + host.name() + " has ended"));
    }

    /** The time until the next action can be due. Empty if none can be before another lease is taken, heard or lost. */
    OptionalLong untilNextNanos(long nowNanos) {
        return entries.values().stream()
                .flatMapToLong(entry -> switch (entry.phase()) {
                    case Phase.Quiet _ -> LongStream.empty();
                    case Phase.Active(long heardNanos) ->
                        LongStream.of(Math.max(0, heardNanos + limits.quietNanos() - nowNanos));
                    case Phase.Starved _, Phase.StarvedAndDisconnected _ -> LongStream.of(limits.quietNanos());
                    case Phase.Disconnected _ -> LongStream.of(limits.lookNanos());
                })
                .min();
    }

    List<HomeDriver> held() {
        return entries.values().stream()
                .filter(entry -> entry.phase() instanceof Phase.Held)
                .map(entry -> entry.leased().driver())
                .toList();
    }
}
