package io.mobula.core.host;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Failure;
import io.mobula.core.share.Allowance;
import io.mobula.core.share.Allowances;
import io.mobula.core.share.Compute;
import io.mobula.core.share.QuotaTexts;
import io.mobula.core.share.Usage;
import io.mobula.core.share.UsageReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the jobs in a pool within the {@link Allowances} from their node. There is no limit before the first ones arrive,
 * which never happens in a cluster without projects or in a bundle.
 */
final class JobAllowances {

    /** The shapes with running tasks, and some whose last task has ended. */
    private final List<TaskShape> busy = new ArrayList<>();

    /** The resources of the admitted actors and bundles, without the CPUs that they lend, by job. */
    private final Map<ProcessId, Compute> held = new TreeMap<>();

    private final Collection<LongTermHolder> waitingHolders;
    private final FairJobQueue waitingTasks;
    private @Nullable Allowances current;

    JobAllowances(Collection<LongTermHolder> waitingHolders, FairJobQueue waitingTasks) {
        this.waitingHolders = waitingHolders;
        this.waitingTasks = waitingTasks;
    }

    void set(Allowances next) {
        current = next;
    }

    void started(TaskShape shape) {
        if (shape.running++ > 0 || busy.contains(shape)) return;
        forgetIdleShapes();
        busy.add(shape);
    }

    void forgetIdleShapes() {
        for (int i = busy.size() - 1; i >= 0; i--) if (busy.get(i).running == 0) busy.remove(i);
    }

    /** Changes the held units of a job; they may be negative. */
    void hold(ProcessId job, long cpus, long gpus) {
        Compute before = heldBy(job);
        var after = new Compute(before.cpus() + cpus, before.gpus() + gpus);
        if (after.isNone()) held.remove(job);
        else held.put(job, after);
    }

    private Compute heldBy(ProcessId job) {
        return held.getOrDefault(job, Compute.NONE);
    }

    private @Nullable Allowance of(ProcessId job) {
        return current == null ? null : current.jobs().get(job);
    }

    private Compute limit(ProcessId job) {
        if (current == null) return Compute.UNLIMITED;
        Allowance allowance = of(job);
        return allowance == null ? Compute.NONE : allowance.limit();
    }

    private Compute free(ProcessId job) {
        Compute free = limit(job).minus(heldBy(job));
        for (TaskShape shape : busy)
            if (shape.job.job.equals(job)) free = free.minus(computing(shape)).minus(keptByBlocked(shape));
        return free;
    }

    private static Compute computing(TaskShape shape) {
        return shape.compute.times(shape.running - shape.blocked);
    }

    private static Compute keptByBlocked(TaskShape shape) {
        return new Compute(0, shape.compute.gpus() * shape.blocked);
    }

    boolean admits(LongTermHolder holder) {
        return current == null || holder.compute().fitsIn(free(holder.job()));
    }

    /** Waiting actors and bundles of the job come first, and so do its large tasks that were overtaken too often. */
    boolean admits(TaskShape shape) {
        ProcessId job = shape.job.job;
        if (limit(job).isUnlimited()) return true;
        Compute free = free(job);
        if (!shape.compute.fitsIn(free)) return false;
        for (LongTermHolder holder : waitingHolders)
            if (holder.job().equals(job) && delays(shape, holder.compute(), free)) return false;
        for (TaskShape other : shape.job.shapes())
            if (other.overtaken >= FairJobQueue.MOST_OVERTAKEN && delays(shape, other.compute, free)) return false;
        return true;
    }

    /** Whether the task takes a resource that other work lacks, and would have once the running tasks have ended. */
    private boolean delays(TaskShape task, Compute other, Compute free) {
        ProcessId job = task.job.job;
        return other.fitsIn(limit(job).minus(heldBy(job))) && task.compute.overlaps(other.minus(free));
    }

    /** Like {@link #admits(TaskShape)}, but counts the CPU of a body that waits for the task. */
    boolean coversCpu(TaskShape lender, TaskShape taker) {
        if (current == null) return true;
        long lent = lender.job.job.equals(taker.job.job) ? lender.compute.cpus() : 0;
        return taker.compute.fitsIn(free(taker.job.job).plus(new Compute(lent, 0)));
    }

    /** The failure for tasks that need more than their project's whole quota; null for others. */
    @Nullable
    Failure refusal(TaskShape shape) {
        Allowance allowance = of(shape.job.job);
        if (allowance == null || shape.compute.fitsIn(allowance.quota())) return null;
        return new Failure.OverQuota(
                shape.declared.demand(), QuotaTexts.tooSmall(allowance.project(), allowance.quota()));
    }

    UsageReport report() {
        var jobs = new TreeMap<ProcessId, Usage>();
        held.forEach((job, units) -> jobs.put(job, new Usage(units, Compute.NONE, List.of())));
        for (LongTermHolder holder : waitingHolders)
            jobs.merge(holder.job(), new Usage(Compute.NONE, Compute.NONE, batch(holder.compute(), 1)), Usage::then);
        forgetIdleShapes();
        var shapes = new LinkedHashSet<>(busy);
        waitingTasks.shapes().forEach(shapes::add);
        Comparator<TaskShape> bySize = Comparator.<TaskShape>comparingLong(shape -> shape.compute.gpus())
                .thenComparingLong(shape -> shape.compute.cpus());
        shapes.stream().sorted(bySize.reversed()).forEach(shape -> {
            int count = Math.min(shape.slots, shape.running - shape.blocked + shape.ready.size());
            jobs.merge(
                    shape.job.job,
                    new Usage(keptByBlocked(shape), computing(shape), batch(shape.compute, count)),
                    Usage::then);
        });
        return new UsageReport(current == null ? 0 : current.serial(), jobs);
    }

    private static List<Usage.Batch> batch(Compute each, int count) {
        return each.isNone() || count == 0 ? List.of() : List.of(new Usage.Batch(each, count));
    }

    /** For each job with work that waits for its allowance, the reason in words. */
    Map<ProcessId, String> waits() {
        var jobs = new ArrayList<ProcessId>();
        for (LongTermHolder holder : waitingHolders) if (!admits(holder)) jobs.add(holder.job());
        for (TaskShape shape : waitingTasks.shapes()) if (!admits(shape)) jobs.add(shape.job.job);
        var waits = new TreeMap<ProcessId, String>();
        for (ProcessId job : jobs) {
            Allowance allowance = of(job);
            waits.put(job, allowance == null ? "the node does not know the project's quota yet" : allowance.whyWaits());
        }
        return waits;
    }
}
