package io.mobula.node;

import io.mobula.config.MobulaConfig;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import io.mobula.watch.EventLog;
import io.mobula.watch.Severity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;

/** Reports in a node's events and status when a disk has too little room for its data, and when it has room again. */
final class DiskWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final long MIB = 1L << 20;

    /** The journal accepts only deletions below this room, whatever the settings say (JRN-4). */
    private static final long JOURNAL_MIN_FREE_BYTES = 128 * MIB;

    /** A report ends only with this much more room, so that a disk at a limit does not flood the events. */
    private static final long MARGIN_BYTES = 16 * MIB;

    private static final Logger LOG = LazyLogger.of(DiskWatch.class);

    /** A folder that needs this much room, and the effect of having less. */
    private record Limit(Path folder, long minFreeBytes, Severity severity, String state, String effect) {}

    private final String node;
    private final EventLog events;
    private final Function<Path, OptionalLong> freeBytes;

    /** The worst comes first. */
    private final List<Limit> limits;

    private final ScheduledExecutorService thread = Threads.scheduler("mobula-disk-watch");

    /** The index of the worst limit that was broken at the last check; the number of limits if none was. */
    private int reported;

    private volatile Optional<String> fault = Optional.empty();

    DiskWatch(MobulaConfig config, EventLog events, Function<Path, OptionalLong> freeBytes) {
        this.node = config.node().name();
        this.events = events;
        this.freeBytes = freeBytes;
        long minFree = config.durable().minFreeBytes();
        this.limits = List.of(
                new Limit(
                        config.node().dataDir(),
                        Math.max(JOURNAL_MIN_FREE_BYTES, minFree / 2),
                        Severity.ERROR,
                        "full",
                        "Runs may wait or be refused, and output may be lost. Free space there, delete old runs and jobs, or lower durable.min-free"),
                new Limit(
                        config.durable().folder(),
                        minFree,
                        Severity.WARNING,
                        "nearly full",
                        "The node stores no more results, checkpoints or models. Free space there, or lower durable.min-free"));
        this.reported = limits.size();
    }

    /** The present state with its remedy; empty if the disks have room. */
    Optional<String> fault() {
        return fault;
    }

    void start() {
        check();
        var _ = thread.scheduleWithFixedDelay(
                this::check, INTERVAL.toMillis(), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    static OptionalLong usableBytes(Path folder) {
        return Files.exists(folder) ? OptionalLong.of(folder.toFile().getUsableSpace()) : OptionalLong.empty();
    }

    void check() {
        for (int i = 0; i < limits.size(); i++) {
            Limit limit = limits.get(i);
            long free = freeBytes.apply(limit.folder).orElse(Long.MAX_VALUE);
            if (free >= limit.minFreeBytes + (i == reported ? MARGIN_BYTES : 0)) continue;
            String text = "The disk of %s is %s: %s has %,d MiB free, and needs %,d MiB. %s"
                    .formatted(
                            node,
                            limit.state,
                            limit.folder,
                            free / MIB,
                            (limit.minFreeBytes + MARGIN_BYTES) / MIB,
                            limit.effect);
            fault = Optional.of(text);
            if (i != reported) {
                LOG.warn("{}", text);
                events.add(limit.severity, node, text);
            }
            reported = i;
            return;
        }
        if (reported == limits.size()) return;
        reported = limits.size();
        fault = Optional.empty();
        events.add(Severity.INFO, node, "The disk of %s has room again".formatted(node));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
