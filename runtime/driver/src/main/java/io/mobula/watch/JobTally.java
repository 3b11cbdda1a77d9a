package io.mobula.watch;

import io.mobula.api.spi.ErrorTrace;
import io.mobula.api.spi.MapProgress;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.report.JobReport;
import io.mobula.report.JobReport.Cause;
import io.mobula.report.Load;
import io.mobula.report.LoadSlice;
import io.mobula.report.Span.Ending;
import io.mobula.report.TaskBar;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The sums of one job's tasks in this process. They keep what the ring of spans forgets.
 *
 * <p>Thread safety: any thread. A task takes the lock only if it fails or is among the slowest.
 */
final class JobTally {
    private static final int MAX_TEXT_CHARS = 300;

    /** A map without news for this long has no reader, or has died with its Python process. */
    private static final long MAP_SILENCE_MILLIS = 10_000;

    private static final double NANOS_PER_MILLI = 1e6;

    /** @param cpus those that the task has reserved, but at least 1 */
    record Running(TaskBar bar, double cpus) {}

    /** What the process does for the job at one moment. */
    static final class Present {
        final List<Running> running = new ArrayList<>();
        long queued;
    }

    /** The counts of one name. */
    private static final class Counts {
        final LongAdder total = new LongAdder();
        final LongAdder finished = new LongAdder();
        final LongAdder failed = new LongAdder();
        final LongAdder cancelled = new LongAdder();
        final LongAdder repeats = new LongAdder();
        final LongAdder repeatedBytes = new LongAdder();
        final LongAdder ran = new LongAdder();
        final LongAdder busyNanos = new LongAdder();
        final LongAdder moveNanos = new LongAdder();
        volatile @Nullable ValueChecksums captured;

        /** Reads the total last, so that it includes each ended task. */
        JobReport.Submitted submitted() {
            var ended = new JobReport.Submitted(
                    0, finished.sum(), failed.sum(), cancelled.sum(), repeats.sum(), repeatedBytes.sum());
            return ended.plus(new JobReport.Submitted(total.sum(), 0, 0, 0, 0, 0));
        }
    }

    /** A sum that only grows, although a task that ends while it is read may be missing once. */
    private static final class Growth {
        private double before;

        double to(double now) {
            double more = Math.max(0, now - before);
            before += more;
            return more;
        }
    }

    private record MapNews(MapProgress map, long firstMillis, long lastMillis) {}

    /** The sums of the ended tasks. */
    record Ended(Map<String, JobReport.Group> groups, long waitNanos, long fetchNanos, long moreCpuNanos) {
        static final Ended NONE = new Ended(Map.of(), 0, 0, 0);
    }

    private final Map<String, Counts> byName = new ConcurrentHashMap<>();
    private final LongAdder waitNanos = new LongAdder();
    private final LongAdder fetchNanos = new LongAdder();

    /** The time of the CPUs that tasks have reserved beyond their first. */
    private final LongAdder moreCpuNanos = new LongAdder();

    /** A task must be busy for longer than this to be among the slowest. */
    private volatile long slowNanos = -1;

    // Guarded by this.
    private final Map<String, Cause> errors = new LinkedHashMap<>();
    private final List<TaskBar> slowest = new ArrayList<>();
    private final Map<Long, MapNews> maps = new LinkedHashMap<>();
    private final Growth computed = new Growth();
    private final Growth waited = new Growth();
    private final Growth moved = new Growth();
    private final Growth reserved = new Growth();
    private final Growth submitted = new Growth();

    /** Whether the job has ended. */
    volatile boolean isOver;

    private Counts counts(String name) {
        Counts known = byName.get(name);
        return known != null ? known : byName.computeIfAbsent(groupOf(name), _ -> new Counts());
    }

    private String groupOf(String name) {
        String cut = cut(name);
        return byName.size() < JobReport.MAX_GROUPS || byName.containsKey(cut) ? cut : JobReport.OTHERS;
    }

    static String cut(String text) {
        return text.length() <= MAX_TEXT_CHARS ? text : text.substring(0, MAX_TEXT_CHARS) + "…";
    }

    void submitted(String name) {
        counts(name).total.increment();
    }

    /** The host counts the exceptions of bodies, because only it has their messages. */
    void ended(String name, Outcome outcome, boolean wasPushed) {
        Counts counts = counts(name);
        if (!(outcome instanceof Outcome.Failed(Failure failure))) {
            counts.finished.increment();
            return;
        }
        boolean isWanted = failure instanceof Failure.Cancelled || failure instanceof Failure.JobEnded;
        (isWanted || Endings.of(outcome) == Ending.CANCELLED ? counts.cancelled : counts.failed).increment();
        if (!isWanted && !(wasPushed && failure instanceof Failure.Application))
            failed(name, ErrorTrace.ofText(wasPushed ? Endings.cause(failure) : Endings.causeBeforeStart(failure)));
    }

    void captured(String name, MemorySegment bytes) {
        Counts counts = counts(name);
        ValueChecksums before = counts.captured;
        var checksums = new ValueChecksums(bytes);
        counts.captured = checksums;
        if (before == null || !checksums.isLike(before)) return;
        counts.repeats.increment();
        counts.repeatedBytes.add(bytes.byteSize());
    }

    synchronized void mapped(MapProgress map, long nowMillis) {
        MapNews before = maps.get(map.id());
        if (map.hasEnded()) {
            maps.remove(map.id());
            map.failure().ifPresent(error -> itemFailed(map.name(), error));
        } else if (before != null || maps.size() < JobReport.MAX_ROWS) {
            maps.put(map.id(), new MapNews(map, before == null ? nowMillis : before.firstMillis, nowMillis));
        }
    }

    /** The item's task has returned the exception as its result, so the item counts as a task of its own. */
    private void itemFailed(String name, ErrorTrace error) {
        Counts counts = counts(name);
        counts.total.increment();
        counts.failed.increment();
        failed(name, error);
    }

    void ran(TaskBar task, double cpus) {
        Counts counts = counts(task.name());
        long busy = task.busyNanos();
        counts.ran.increment();
        counts.busyNanos.add(busy);
        if (task.waitNanos() > 0) waitNanos.add(task.waitNanos());
        if (task.moveNanos() > 0) counts.moveNanos.add(task.moveNanos());
        if (cpus > 1) moreCpuNanos.add((long) (busy * (cpus - 1)));
        if (busy > slowNanos) addSlow(task);
    }

    private synchronized void addSlow(TaskBar task) {
        slowest.add(task);
        slowest.sort(TaskBar.SLOWEST_FIRST);
        if (slowest.size() > JobReport.MAX_ROWS)
            slowNanos = slowest.removeLast().busyNanos();
    }

    void fetched(long nanos) {
        fetchNanos.add(nanos);
    }

    synchronized void failed(String name, ErrorTrace error) {
        var cause = new Cause(
                cut(error.summary()), cut(error.type()), cut(error.place()), error.traceback(), cut(name), 1, false);
        String key = cause.key();
        if (errors.size() < JobReport.MAX_GROUPS || errors.containsKey(key)) errors.merge(key, cause, Cause::plus);
        else errors.merge(JobReport.OTHERS, Cause.others(1), Cause::plus);
    }

    /** Must be read before the running tasks, so that no task counts both as running and as ended. */
    Ended ended() {
        var groups = new HashMap<String, JobReport.Group>();
        byName.forEach((name, counts) -> groups.put(
                name,
                new JobReport.Group(
                        name,
                        counts.submitted(),
                        new JobReport.Ran(counts.ran.sum(), counts.busyNanos.sum(), counts.moveNanos.sum(), 0, 0))));
        return new Ended(groups, waitNanos.sum(), fetchNanos.sum(), moreCpuNanos.sum());
    }

    /** The name, the number and the time of a report. */
    record Header(String job, String process, long number, long fromMillis, long toMillis) {}

    synchronized JobReport report(Header header, Ended ended, Present present) {
        var groups = new HashMap<>(ended.groups);
        var slow = new ArrayList<>(slowest);
        for (Running task : present.running) {
            String name = groupOf(task.bar.name());
            var ran = new JobReport.Ran(0, 0, 0, 1, task.bar.busyNanos());
            groups.merge(name, new JobReport.Group(name, JobReport.Submitted.NONE, ran), JobReport.Group::plus);
            slow.add(task.bar);
        }
        slow.sort(TaskBar.SLOWEST_FIRST);
        maps.values().removeIf(news -> header.toMillis - news.lastMillis > MAP_SILENCE_MILLIS);
        var open = new ArrayList<JobReport.OpenMap>();
        for (MapNews news : maps.values())
            open.add(new JobReport.OpenMap(
                    cut(news.map.name()), news.map.done(), news.map.total(), news.lastMillis - news.firstMillis));
        Load load = load(ended, present, Math.max(1, header.toMillis - header.fromMillis));
        return new JobReport(
                header.job,
                header.process,
                header.number,
                List.copyOf(groups.values()),
                errors.isEmpty() ? List.of() : Cause.mainRows(errors.values()),
                List.copyOf(slow.subList(0, Math.min(slow.size(), JobReport.MAX_ROWS))),
                open,
                new LoadSlice(header.fromMillis, header.toMillis, load),
                false);
    }

    /** The load since the last report. */
    private Load load(Ended ended, Present present, long millis) {
        double busy = 0;
        double move = 0;
        double total = 0;
        for (JobReport.Group group : ended.groups.values()) {
            busy += (double) group.ran().endedNanos();
            move += (double) group.ran().movedNanos();
            total += (double) group.submitted().total();
        }
        double wait = (double) ended.waitNanos;
        double cpus = busy + (double) ended.moreCpuNanos;
        for (Running task : present.running) {
            busy += (double) task.bar.busyNanos();
            wait += (double) task.bar.waitNanos();
            move += (double) task.bar.moveNanos();
            cpus += (double) task.bar.busyNanos() * task.cpus;
        }
        double nanos = (double) millis * NANOS_PER_MILLI;
        return new Load(
                computed.to(busy - move) / nanos,
                waited.to(wait) / nanos,
                moved.to(move + (double) ended.fetchNanos) / nanos,
                reserved.to(cpus) / nanos,
                (double) present.queued,
                submitted.to(total) * 1_000 / (double) millis,
                0,
                0,
                0);
    }
}
