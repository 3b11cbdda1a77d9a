package io.mobula.watch;

import io.mobula.report.JobHistory;
import io.mobula.report.JobReport;
import io.mobula.report.Load;
import io.mobula.report.LoadSlice;
import io.mobula.report.MachineUse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The reports that a node has got about its latest jobs, and their load over time beside that of the machine. The longer
 * a job runs, the coarser its history gets.
 *
 * <p>Thread safety: any thread.
 */
public final class JobHistories {
    static final int MAX_JOBS = 200;
    static final int MAX_SLICES = 240;

    /** Each crash of an executor adds a process. */
    private static final int MAX_PROCESSES = 64;

    private static final long MACHINE_PERIOD_MILLIS = 900;

    /** A report that seems to have travelled for longer comes from a machine with another time. */
    private static final long MAX_DELAY_MILLIS = 2_000;

    private static final class Job {
        final LinkedHashMap<String, JobReport> byProcess = new LinkedHashMap<>();
        List<LoadSlice> slices = new ArrayList<>();
        long measuredMillis;
    }

    private final Supplier<MachineUse> meter;

    /** Guarded by this. The job with the oldest report comes first. */
    private final LinkedHashMap<String, Job> jobs = new LinkedHashMap<>();

    private final Object measuring = new Object();

    // Guarded by measuring.
    private long measuredMillis;
    private volatile Optional<MachineUse> machine = Optional.empty();

    public JobHistories(Supplier<MachineUse> meter) {
        this.meter = meter;
    }

    /** Keeps a report. Reports may come in any order. */
    public synchronized void add(JobReport report, long nowMillis) {
        Job job = jobs.getOrDefault(report.job(), new Job());
        jobs.putLast(report.job(), job);
        if (jobs.size() > MAX_JOBS) jobs.pollFirstEntry();
        JobReport before = job.byProcess.get(report.process());
        if (before == null || before.number() < report.number())
            job.byProcess.putLast(report.process(), before != null && before.isLast() ? report.last() : report);
        if (job.byProcess.size() > MAX_PROCESSES) job.byProcess.pollFirstEntry();
        long delay = nowMillis - report.latest().toMillis();
        add(job, report.latest().shifted(Math.abs(delay) > MAX_DELAY_MILLIS ? delay : 0));
    }

    /** Adds the machine's load to the history of a job that has just reported. Reads files of the system. */
    public void measure(String id, long nowMillis) {
        synchronized (measuring) {
            if (Math.abs(nowMillis - measuredMillis) >= MACHINE_PERIOD_MILLIS) {
                measuredMillis = nowMillis;
                machine = Optional.of(meter.get());
            }
        }
        machine.ifPresent(use -> addMachine(id, use, nowMillis));
    }

    /** The first reading is left out, because it covers the time before the job. */
    private synchronized void addMachine(String id, MachineUse use, long nowMillis) {
        Job job = jobs.get(id);
        if (job == null || nowMillis - job.measuredMillis < MACHINE_PERIOD_MILLIS) return;
        if (job.measuredMillis > 0 && use.cpuLoad().isPresent()) {
            Load load = Load.ofMachine(
                    use.cpuLoad().get(), (double) use.memoryUsedBytes().orElse(0L));
            add(job, new LoadSlice(job.measuredMillis, nowMillis, load));
        }
        job.measuredMillis = nowMillis;
    }

    private static void add(Job job, LoadSlice slice) {
        job.slices.add(slice);
        if (job.slices.size() <= MAX_SLICES) return;
        long from = job.slices.stream().mapToLong(LoadSlice::fromMillis).min().orElseThrow();
        long to = job.slices.stream().mapToLong(LoadSlice::toMillis).max().orElseThrow();
        job.slices = new ArrayList<>(LoadSlice.onGrid(job.slices, from, to, MAX_SLICES * 2 / 3));
    }

    /** Ends the tasks of a process that has died without a last report. */
    public synchronized void died(String process) {
        for (Job job : jobs.values()) job.byProcess.computeIfPresent(process, (_, report) -> report.last());
    }

    synchronized JobHistory of(String id) {
        Job job = jobs.get(id);
        if (job == null) return JobHistory.NONE;
        return new JobHistory(
                List.copyOf(job.byProcess.values()),
                List.copyOf(job.slices),
                Runtime.getRuntime().availableProcessors(),
                machine.flatMap(MachineUse::memoryTotalBytes).orElse(0L));
    }
}
