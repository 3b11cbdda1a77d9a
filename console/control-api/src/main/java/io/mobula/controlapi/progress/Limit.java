package io.mobula.controlapi.progress;

import io.mobula.cli.text.Figures;
import io.mobula.cli.watch.WatchSource.NodeWork;
import io.mobula.report.JobReport.Group;
import io.mobula.report.JobReport.Ran;
import io.mobula.report.Load;
import io.mobula.report.LoadSlice;
import io.mobula.report.TaskBar;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/**
 * The reason why a job is not faster.
 *
 * @param evidence the figures that show it
 */
record Limit(Kind kind, String evidence, String remedy) {
    enum Kind {
        REPEATED_VALUE,
        SHORT_TASKS,
        STRAGGLER,
        FEW_TASKS,
        SLEEPING_TASKS
    }

    /** A shorter job is mostly the start of its processes. */
    private static final long MIN_MILLIS = 3_000;

    private static final long MIN_REPEATS = 10;
    private static final double MIN_REPEATED_BYTES_PER_SECOND = 20 << 20;
    private static final double MAX_SHORT_NANOS = 1e6;
    private static final double MIN_SHORT_TASKS_PER_SECOND = 200;

    /** A service also has short calls, but they come at the pace of its clients. */
    private static final double MIN_UNQUEUED_TASKS_PER_SECOND = 2_000;

    private static final long MIN_STRAGGLER_NANOS = 5_000_000_000L;
    private static final long MIN_OTHER_TASKS = 3;

    /** A report that spans the end of a task also has the submits after it. */
    private static final long REPORT_MILLIS = 1_500;

    /** Starts and ends blur the load of a single task. */
    private static final double MAX_LOAD_OF_ONE = 1.2;

    /** Empty unless the figures show a limit. Idle CPUs come last, because each other limit explains them. */
    static Optional<Limit> of(JobFigures job) {
        if (job.millis() < MIN_MILLIS) return Optional.empty();
        return repeatedValue(job)
                .or(() -> straggler(job))
                .or(() -> shortTasks(job))
                .or(() -> fewTasks(job))
                .or(() -> sleepingTasks(job));
    }

    private static Optional<Limit> repeatedValue(JobFigures job) {
        return job.groups().stream()
                .filter(group -> group.submitted().repeats() >= MIN_REPEATS)
                .max(Comparator.comparingLong(group -> group.submitted().repeatedBytes()))
                .filter(group -> perSecond(group.submitted().repeatedBytes(), job) >= MIN_REPEATED_BYTES_PER_SECOND)
                .map(group -> new Limit(
                        Kind.REPEATED_VALUE,
                        String.format(
                                Locale.ROOT,
                                "The same value is sent again and again: %,d further tasks of %s have each brought %s, %s in all.",
                                group.submitted().repeats(),
                                group.name(),
                                Figures.bytes(group.submitted().repeatedBytes()
                                        / group.submitted().repeats()),
                                Figures.bytes(group.submitted().repeatedBytes())),
                        "Store it once with put(), and give the tasks its ref."));
    }

    /** A task that is far slower than all others, and has run alone for its second half. */
    private static Optional<Limit> straggler(JobFigures job) {
        if (job.slowest().size() < 2) return Optional.empty();
        TaskBar task = job.slowest().getFirst().task();
        long nanos = task.busyNanos();
        boolean runs = task.state().runs();
        long others = job.ran().ended() - (runs ? 0 : 1);
        boolean standsOut = nanos >= MIN_STRAGGLER_NANOS
                && others >= MIN_OTHER_TASKS
                && nanos >= 3 * job.slowest().get(1).task().busyNanos();
        long halfMillis = task.nanos() / 2_000_000;
        boolean matters = runs || (!job.isAtWork() && 8 * halfMillis >= job.millis());
        if (!standsOut || !matters) return Optional.empty();
        long end = Math.min(job.toMillis(), task.endMicros() / 1_000);
        Load beside = job.load(end - halfMillis, end);
        if (beside.busy() > MAX_LOAD_OF_ONE || beside.queued() >= 1 || job.cpus() - beside.cpus() < 0.5)
            return Optional.empty();
        // A program that goes on submitting does not wait for the task, as for the loop of a monitor.
        if (job.load(end - halfMillis, end - REPORT_MILLIS).submitted() > 0) return Optional.empty();
        return Optional.of(new Limit(
                Kind.STRAGGLER,
                String.format(
                        Locale.ROOT,
                        "One task %s the job: %s on %s %s %s, while the others took %s on average.",
                        runs ? "holds up" : "held up",
                        task.name(),
                        job.slowest().getFirst().node(),
                        runs ? "has run for" : "took",
                        time((double) nanos),
                        time((double) (job.ran().endedNanos() - (runs ? 0 : nanos)) / (double) others)),
                "Split it into smaller tasks, so that the idle CPUs can share its work."));
    }

    private static Optional<Limit> shortTasks(JobFigures job) {
        Ran ran = job.ran();
        Load load = job.load();
        double minRate = load.queued() >= 1 ? MIN_SHORT_TASKS_PER_SECOND : MIN_UNQUEUED_TASKS_PER_SECOND;
        boolean computesLittle = load.cpus() * load.computing() < load.busy() * job.cpus() / 2;
        if (perSecond(ran.ended(), job) < minRate || computedEach(ran) > MAX_SHORT_NANOS || !computesLittle)
            return Optional.empty();
        Group most = job.groups().stream()
                .max(Comparator.comparingLong(group -> group.ran().ended()))
                .orElseThrow();
        return Optional.of(new Limit(
                Kind.SHORT_TASKS,
                String.format(
                        Locale.ROOT,
                        "The tasks are too short: %s computes for %s on average, so most of the time goes into sending tasks.",
                        most.name(),
                        time(computedEach(most.ran()))),
                "Give each task more work, or use map(), which joins items into batches."));
    }

    private static double computedEach(Ran ran) {
        return (double) (ran.endedNanos() - ran.movedNanos() + ran.runningNanos()) / (double) ran.ended();
    }

    /** Some task nearly always runs, and none waits for a CPU. A program that does little else is not limited here. */
    private static Optional<Limit> fewTasks(JobFigures job) {
        Load load = job.load();
        if (load.busy() < 0.5
                || load.queued() >= 0.5
                || load.cpus() > job.cpus() / 2
                || job.ran().ended() < MIN_OTHER_TASKS) return Optional.empty();
        return Optional.of(new Limit(
                Kind.FEW_TASKS,
                String.format(
                        Locale.ROOT,
                        "CPUs are idle: the job keeps %s of %s busy, and no other task of it is ready to run.",
                        rounded(load.cpus()),
                        Figures.amount(job.cpus())),
                "Submit more tasks before you wait for a result, or let fewer tasks depend on each other."));
    }

    /** The tasks hold most CPUs, and others wait for them, but their machines have little to do. */
    private static Optional<Limit> sleepingTasks(JobFigures job) {
        Load load = job.load();
        if (load.queued() < 1 || load.cpus() < job.cpus() / 2) return Optional.empty();
        double busyCores = 0;
        for (NodeWork node : job.nodes()) {
            Load there = LoadSlice.mean(node.history().slices(), job.windowMillis(), job.toMillis())
                    .load();
            if (there.busy() == 0) continue;
            if (there.measured() < 0.5) return Optional.empty();
            double cores = there.cpuShare() / there.measured() * node.history().cores();
            if (cores > Math.min(node.cpus(), node.history().cores()) / 3) return Optional.empty();
            busyCores += cores;
        }
        if (busyCores > load.cpus() / 3) return Optional.empty();
        return Optional.of(
                new Limit(
                        Kind.SLEEPING_TASKS,
                        String.format(
                                Locale.ROOT,
                                "CPUs are idle: the tasks hold %s of them, but their machines use only %s, while more tasks wait.",
                                rounded(load.cpus()),
                                rounded(busyCores)),
                        "If they wait for a disk or a server, let each ask for a fraction of a CPU, so that more run at once."));
    }

    private static double perSecond(long count, JobFigures job) {
        return 1_000.0 * (double) count / (double) job.millis();
    }

    private static String rounded(double cpus) {
        return Figures.amount(Math.round(cpus * 10) / 10.0);
    }

    private static String time(double nanos) {
        if (nanos >= 120e9) return Math.round(nanos / 60e9) + " min";
        boolean isLong = nanos >= 1e9;
        BigDecimal amount = BigDecimal.valueOf(nanos / (isLong ? 1e9 : 1e6)).round(new MathContext(2));
        return amount.stripTrailingZeros().toPlainString() + (isLong ? " s" : " ms");
    }
}
