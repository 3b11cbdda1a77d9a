package io.mobula.project;

import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.control.client.ControlClient;
import io.mobula.control.client.JobSpec;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.JobShare;
import io.mobula.core.share.Allowances;
import io.mobula.core.share.Compute;
import io.mobula.core.share.NodeShares;
import io.mobula.core.share.QuotaLease;
import io.mobula.core.share.UsageReport;
import io.mobula.project.usage.UsageReporter;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Runs a node's {@link NodeShares}: collects the reports of its processes, and sends them their allowances. It does nothing
 * until the cluster has projects, and never waits for the journal.
 *
 * <p>Thread safety: any thread.
 */
public final class ShareKeeper implements AutoCloseable {
    static final Duration ROUND = UsageReporter.INTERVAL;

    private static final Allowances NOTHING = new Allowances(0, Map.of());
    private static final Logger LOG = LazyLogger.of(ShareKeeper.class);

    private static final class Member {
        final Consumer<Allowances> receiver;
        final Map<ProcessId, CompletableFuture<JobShare>> jobs = new HashMap<>();
        UsageReport report = new UsageReport(0, Map.of());

        Member(Consumer<Allowances> receiver) {
            this.receiver = receiver;
        }
    }

    private final ControlClient control;
    private final ScheduledExecutorService timer = Threads.scheduler("mobula-shares");

    // Guarded by this.
    private final NodeShares shares;
    private final Map<ProcessId, Member> members = new HashMap<>();
    private boolean started;

    public ShareKeeper(ControlClient control, Demand capacity) {
        this.control = control;
        this.shares = new NodeShares(control.self(), Compute.of(capacity), System.nanoTime());
    }

    /** @param receiver must not wait for another process */
    public synchronized void began(ProcessId process, Consumer<Allowances> receiver) {
        members.put(process, new Member(receiver));
        if (started) receiver.accept(NOTHING);
    }

    /** Announces a job, so that its first task in the process need not wait for a report. */
    public synchronized void expect(ProcessId process, ProcessId job) {
        Member member = members.get(process);
        if (started && member != null) member.jobs.put(job, lookUp(job));
    }

    public synchronized void reported(ProcessId process, UsageReport report) {
        Member member = members.get(process);
        if (member != null) member.report = report;
    }

    public synchronized void ended(ProcessId process) {
        members.remove(process);
        shares.ended(process);
    }

    synchronized void setProjects(Map<ProjectName, Project> projects) {
        shares.setProjects(projects);
        if (started || timer.isShutdown()) return;
        started = true;
        members.values().forEach(member -> member.receiver.accept(NOTHING));
        var _ = timer.scheduleWithFixedDelay(this::divide, 0, ROUND.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized void divide() {
        try {
            members.forEach((process, member) -> shares.reported(process, member.report, knownJobs(member)));
            shares.divide(System.nanoTime())
                    .forEach((process, allowances) ->
                            members.get(process).receiver.accept(allowances));
        } catch (RuntimeException e) {
            LOG.error("Could not divide the node among its projects", e);
        }
    }

    /** The jobs that the control log has described. An idle one stays until its driver is dead, or as long as its executor. */
    private Map<ProcessId, JobShare> knownJobs(Member member) {
        Set<ProcessId> busy = member.report.jobs().keySet();
        member.jobs.values().removeIf(CompletableFuture::isCompletedExceptionally);
        if (member.jobs.size() > 1)
            member.jobs
                    .keySet()
                    .removeIf(job ->
                            !busy.contains(job) && control.published().deaths().contains(job));
        for (ProcessId job : busy) if (!member.jobs.containsKey(job)) member.jobs.put(job, lookUp(job));
        var known = new HashMap<ProcessId, JobShare>();
        member.jobs.forEach((job, share) -> {
            if (share.state() == Future.State.SUCCESS) known.put(job, share.resultNow());
        });
        return known;
    }

    private CompletableFuture<JobShare> lookUp(ProcessId job) {
        return control.job(job).thenApply(JobSpec::jobShare).toCompletableFuture();
    }

    synchronized List<ProjectName> leasingProjects() {
        return shares.leasingProjects();
    }

    synchronized NodeShares.Renewal renew(ProjectName project, List<QuotaLease> others) {
        return shares.renew(project, others);
    }

    synchronized void renewed(ProjectName project, NodeShares.Renewal renewal) {
        shares.renewed(project, renewal);
    }

    @Override
    public synchronized void close() {
        timer.shutdown();
    }
}
