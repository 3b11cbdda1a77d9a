package io.mobula.node;

import io.mobula.access.Confinement;
import io.mobula.access.Confinement.Rights;
import io.mobula.api.Secret;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.SessionException;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.rule.RestartBackoff;
import io.mobula.attach.message.ExecutorRegistration;
import io.mobula.attach.message.LoanNotifier;
import io.mobula.attach.server.Attached;
import io.mobula.call.Address;
import io.mobula.config.MobulaConfig;
import io.mobula.control.client.ControlClient;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ExecutorLabels;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.directory.AwaitedHosts;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.DirectoryRequest.BundleReserved;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.directory.OwnProcess;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.output.EndedJobs;
import io.mobula.output.TaskOutputs;
import io.mobula.system.LazyLogger;
import io.mobula.watch.EventLog;
import io.mobula.watch.SpanRing;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Starts, restarts and stops the executors of a node. Each job with work here has an executor, and spare executors wait for the next jobs.
 * Each bundle that asks for its own process has an executor too.
 *
 * <p>Thread safety: any thread; only {@link #close} blocks.
 */
final class JobExecutors implements AutoCloseable {
    private static final Duration END_GRACE = Duration.ofSeconds(5);
    private static final Duration REPORT_AGAIN_AFTER = Duration.ofSeconds(1);
    private static final Duration ASK_AGAIN_AFTER = Duration.ofSeconds(1);

    /** The longest wait for the executor of an ended job. A new JVM would not be ready sooner. */
    private static final Duration RETURN_WAIT = Duration.ofMillis(500);

    private static final Logger LOG = LazyLogger.of(JobExecutors.class);

    /**
     * The parts of the node that executors need.
     *
     * @param address the address where executors connect to the node
     * @param spans receives the spans of executors that have exited
     * @param secrets reads a secret that a variable of a process names
     * @param directory sends a request to the directory, and retries until it is answered
     */
    record Node(
            MobulaConfig config,
            NodeDescription description,
            Address address,
            EventLog events,
            TaskOutputs outputs,
            SpanRing spans,
            BiFunction<ProjectName, String, Secret> secrets,
            Confinement confinement,
            Consumer<DirectoryRequest> directory) {}

    private final Node node;
    private final ControlClient control;
    private final boolean perJob;
    final ExecutorLoans loans;

    private final StallGuard stallGuard;
    private final DetachedStarts detached;
    private final ExecutorReports reports;
    private final ExecutorSetup setup;
    private final RightsLookup lookup;
    private final SpareExecutors spares;

    /** The executors of jobs and bundles. This field and those below are guarded by {@code this}. */
    private final Set<ExecutorHandle> handles = new HashSet<>();

    /** Has an entry for each job that should have an executor here. */
    private final Map<ProcessId, RestartBackoff> restarts = new HashMap<>();
    /** Ended jobs get no executor, even if a driver that was declared dead connects again. */
    private final EndedJobs<ProcessId> ended = new EndedJobs<>();

    /** Ended jobs that have asked for an executor. They get it if they are resumed. */
    private final EndedJobs<ProcessId> wantedAfterEnd = new EndedJobs<>();

    /** The jobs whose executors wait for the lookup of their rights. */
    private final Set<ProcessId> lookingUp = new HashSet<>();

    private boolean drained;
    private boolean closed;

    JobExecutors(Node node, ControlClient control) {
        this.node = node;
        this.control = control;
        this.lookup = new RightsLookup(control, node.confinement());
        this.perJob = ExecutorLabels.areOn(node.description().capacity());
        this.reports = new ExecutorReports(node.description().name(), node.events(), node.outputs());
        this.loans = new ExecutorLoans(control, node.description().capacity());
        this.setup = new ExecutorSetup(node);
        setup.sweepFolders();

        this.stallGuard = new StallGuard(node.config().executor(), this::processes);
        this.detached = new DetachedStarts(node.secrets(), new BundleProcesses());
        this.spares = new SpareExecutors(node, setup, this::exited);
    }

    synchronized List<ExecutorProcess> processes() {
        return handles.stream().map(handle -> handle.process).toList();
    }

    /** Starts the first executor of a job that has work for this node. Later ones wait for {@link #scheduleRestart}. */
    synchronized void wanted(ProcessId job) {
        if (ended.contains(job)) {
            wantedAfterEnd.add(job);
            control.follow(job); // its records may show a living detached actor (CTL-20)
        } else if (!restarts.containsKey(job)) {
            ensureStarted(job);
        }
    }

    /** Called when a driver has this node as its first home. If the node has a spare, or is the only one, the executor starts now, so that it is ready for the first task. */
    void jobBegan(ProcessId job) {
        if (hasSpare() || control.view().nodes().size() == 1) wanted(job);
    }

    private synchronized boolean hasSpare() {
        return !spares.isEmpty() || returning().findAny().isPresent();
    }

    /** The executors of ended jobs that may soon be spares. */
    private Stream<ExecutorHandle> returning() {
        return handles.stream().filter(one -> one.keptFor().isPresent() && ended.contains(one.job));
    }

    /** Starts an executor for the job, if it needs one and has none. */
    synchronized void ensureStarted(ProcessId job) {
        if (!perJob || closed || ended.contains(job)) return;
        restarts.putIfAbsent(job, RestartBackoff.OF_PROCESS); // remembers the job in case it has to wait
        if (drained || handleOf(job) != null || !lookingUp.add(job)) return;
        lookup.withOwner(job, owner -> {
            owner.flatMap(this::returnTo).ifPresent(CompletableFuture::join);
            start(job, owner);
        });
    }

    /** Completes when the owner's last executor is back or gone; empty if a new job should not wait for that. */
    private synchronized Optional<CompletableFuture<Void>> returnTo(JobOwner owner) {
        return returning()
                .filter(one -> !spares.hasOneFor(owner) && one.keptFor().equals(Optional.of(owner)))
                .findAny()
                .map(one -> one.finished().completeOnTimeout(null, RETURN_WAIT.toMillis(), TimeUnit.MILLISECONDS));
    }

    private synchronized void start(ProcessId job, Optional<JobOwner> owner) {
        lookingUp.remove(job);
        if (closed || drained || !restarts.containsKey(job)) return;
        if (owner.isEmpty()) {
            scheduleRestart(job);
            return;
        }
        try {
            Rights rights = owner.get().rights();
            Optional<ExecutorProcess> spare = spares.take(owner.get());
            ExecutorProcess process = spare.isPresent()
                    ? spare.get()
                    : ExecutorProcess.start(setup.command(rights), setup.nextFolder(), this::exited);
            var handle = new ExecutorHandle(setup.assignment(job, rights), process, loans, control, this::replace);
            if (spare.isPresent() && spares.keepsFor(owner.get())) handle.keepFor(owner.get());
            assign(handle);
        } catch (IOException impossible) {
            reports.cannotStart("the process of " + job, impossible);
            scheduleRestart(job);
        }
    }

    private @Nullable ExecutorHandle handleOf(ProcessId job) {
        for (ExecutorHandle handle : handles)
            if (handle.job.equals(job) && handle.bundle == null && handle.takesNew()) return handle;
        return null;
    }

    /** Starts another process for the job. The old process learns of this from the cluster view, and ends when nothing would be lost with it. */
    private synchronized void replace(ExecutorHandle handle, String why) {
        if (closed || drained || handle.bundle != null || !handle.takesNew() || !restarts.containsKey(handle.job))
            return;
        reports.replaced(handle, why);
        handle.markReplaced();
        ensureStarted(handle.job);
    }

    private void assign(ExecutorHandle handle) {
        handles.add(handle);
        handle.process.assign(handle.assignment);
    }

    /** Starts the executor of a bundle whose resources are reserved on this node. */
    void startFor(GroupSpec group, BundleReserved bundle) {
        if (group.detached()) detached.start(group, bundle);
        else
            lookup.withOwner(
                    group.job(),
                    found -> found.map(JobOwner::rights)
                            .ifPresentOrElse(
                                    rights -> launch(
                                            group, rights, group.process().orElseThrow(), bundle),
                                    () -> later(ASK_AGAIN_AFTER, () -> {
                                        if (!isOver(group.job())) startFor(group, bundle);
                                    })));
    }

    private synchronized boolean isOver(ProcessId job) {
        return closed || ended.contains(job);
    }

    /** Starts the executors that actors and groups wait for, and cancels starts that are no longer needed. */
    void heard(DirectoryChange change) {
        AwaitedHosts.jobsWaitingFor(control.self(), change).forEach(this::wanted);
        detached.heard(change);
    }

    private synchronized void launch(GroupSpec group, Rights rights, OwnProcess own, BundleReserved bundle) {
        Demand demand = group.bundles().get(bundle.bundle().index());
        if (closed || handles.stream().anyMatch(handle -> bundle.equals(handle.bundle))) return;
        try {
            ExecutorProcess process =
                    ExecutorProcess.start(setup.command(rights), setup.nextFolder(), own, demand, this::exited);
            assign(new ExecutorHandle(
                    setup.assignment(group.job(), rights), process, loans, control, this::replace, bundle));
            if (ended.contains(group.job())) dismissOnceGone(group.job()); // it has ended during the lookup
        } catch (IOException impossible) {
            reports.cannotStart("the process of " + bundle.bundle(), impossible);
            giveUp(
                    bundle,
                    "its process cannot be started on " + node.description().name() + ": " + impossible);
        }
    }

    private void giveUp(BundleReserved bundle, String why) {
        node.directory().accept(new DirectoryRequest.RemoveGroup(bundle.bundle().group(), why));
    }

    /** Registers a started executor in the control log, which gives it an id. */
    CompletionStage<Attached> enlist(ExecutorRegistration who, LoanNotifier notifier) {
        ExecutorHandle handle = byTicket(who.ticket());
        if (handle == null)
            return CompletableFuture.failedFuture(new SessionException(
                    ErrorCode.SESSION_CLOSED, "No job waits for this process (" + who + "). It may end", null));
        ClusterView.Node host = setup.describe(control.self(), handle, who);
        return control.startExecutor(new ClusterView.Executor(handle.job, host)).thenApply(identity -> {
            LOG.info("{} runs the tasks and actors of {}, as pid {}", identity, handle.job, who.pid());
            handle.enlisted(identity, notifier);
            if (handle.bundle == null) {
                spares.replaceIfLong(handle);
            } else {
                node.directory()
                        .accept(new DirectoryRequest.BundleMoved(
                                handle.bundle.bundle(), handle.bundle.epoch(), identity));
            }
            return handle;
        });
    }

    private synchronized @Nullable ExecutorHandle byTicket(String ticket) {
        for (ExecutorHandle handle : handles) if (handle.assignment.ticket().equals(ticket)) return handle;
        return null;
    }

    /** Stops the job's executors once the control log confirms that the job has ended. */
    synchronized void endJob(ProcessId job) {
        ended.add(job);
        if (lookingUp.contains(job)) wantedAfterEnd.add(job);
        restarts.remove(job);
        dismissOnceGone(job);
    }

    /** Reverts {@link #endJob} for a job that turns out to have a living detached actor. */
    synchronized void resumeJob(ProcessId job) {
        ended.remove(job);
        boolean asked = wantedAfterEnd.contains(job);
        wantedAfterEnd.remove(job);
        if (asked || handles.stream().anyMatch(handle -> handle.job.equals(job) && handle.bundle == null)) wanted(job);
    }

    /** Polls the control log until the job is gone or resumed. The executor may host a detached actor that this node does not know of yet. */
    private synchronized void dismissOnceGone(ProcessId job) {
        if (closed || restarts.containsKey(job) || handles.stream().noneMatch(handle -> handle.job.equals(job))) return;
        var _ = control.hasJob(job).whenComplete((logged, unanswered) -> {
            if (unanswered == null && !logged) dismiss(job);
            else later(ASK_AGAIN_AFTER, () -> dismissOnceGone(job));
        });
    }

    private synchronized void dismiss(ProcessId job) {
        Duration grace = node.config().executor().interruptGrace();
        for (ExecutorHandle handle : handles)
            if (handle.job.equals(job)) handle.release(grace, owner -> keep(handle, owner));
    }

    /** For the cluster, the executor has ended. Its process is a spare again. */
    private void keep(ExecutorHandle handle, JobOwner owner) {
        handle.process.leaveSpans(node.spans()); // before the next job writes its own
        synchronized (this) {
            if (!handles.remove(handle)) return; // it has exited meanwhile
            spares.keep(handle.process, owner);
        }
        handle.endLoans();
        finish(handle, ExecutorReports.normalEnd(handle.process));
    }

    /** A draining node stops its spares and starts no executors for jobs. Running executors drain themselves. */
    synchronized void draining(boolean wanted) {
        drained = wanted;
        if (wanted) spares.stop();
        else if (!closed) spares.resume();
        List.copyOf(restarts.keySet()).forEach(this::ensureStarted);
    }

    /** The number of executors, with those that are about to start and without spares. */
    synchronized int running() {
        return handles.size() + lookingUp.size();
    }

    private void exited(ExecutorProcess process, int code) {
        ExecutorHandle handle;
        boolean expected;
        synchronized (this) {
            spares.exited(process);
            handle = handles.stream()
                    .filter(one -> one.process.equals(process))
                    .findFirst()
                    .orElse(null);
            if (handle == null) return; // a spare
            handles.remove(handle);
            expected = handle.isDismissed() || code == 0;
        }
        var exit = new ExecutorExit(code, process.lastLines());
        ExecutorReports.End end = expected ? ExecutorReports.normalEnd(process) : reports.unexpectedEnd(handle, exit);
        process.leaveSpans(node.spans());
        process.afterChildren(handle::endLoans);
        spares.adjust();
        finish(handle, end);
        if (handle.bundle != null && !expected && !handle.hasEnlisted() && !isClosed()) {
            boolean again = exit.wasSignalled() && detached.startAgain(handle.bundle);
            if (!again) giveUp(handle.bundle, "its process did not start: " + end.why());
        }
    }

    private void finish(ExecutorHandle handle, ExecutorReports.End end) {
        setup.takeOutput(handle);
        handle.finish(identity -> report(end.of(identity)));
        if (handle.bundle == null) scheduleRestart(handle.job);
    }

    /** Retries until the control log has the death, because owners recover their tasks only then. */
    private void report(ControlEntry.ExecutorDown death) {
        if (isClosed()) return; // the node's death implies it
        var _ = control.executorDied(death).whenComplete((_, failure) -> {
            if (failure != null) later(REPORT_AGAIN_AFTER, () -> report(death));
        });
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    /** Restarts the executor of a living job, after a pause that grows with repeated deaths. */
    private synchronized void scheduleRestart(ProcessId job) {
        RestartBackoff before = restarts.get(job);
        if (before == null || closed || drained) return;
        RestartBackoff next = before.after(System.nanoTime());
        restarts.put(job, next);
        later(next.pause(), () -> {
            synchronized (this) {
                if (restarts.containsKey(job)) ensureStarted(job);
            }
        });
    }

    private static void later(Duration pause, Runnable work) {
        CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS)
                .execute(work);
    }

    /** Stops all executors and waits until they have exited. */
    @Override
    public void close() {
        var all = new ArrayList<ExecutorProcess>();
        synchronized (this) {
            closed = true;
            all.addAll(spares.stop());
            handles.forEach(handle -> all.add(handle.process));
        }
        detached.close();
        stallGuard.close();
        Duration grace =
                Collections.max(List.of(END_GRACE, node.config().executor().interruptGrace()));
        all.forEach(process -> process.end(grace));
        all.forEach(ExecutorProcess::awaitExit);
        loans.close();
    }

    private final class BundleProcesses implements DetachedStarts.Processes {
        @Override
        public Rights rightsOf(ProcessId job) {
            return lookup.ownerOf(job).rights();
        }

        @Override
        public void launch(GroupSpec group, Rights rights, OwnProcess own, BundleReserved bundle) {
            JobExecutors.this.launch(group, rights, own, bundle);
        }

        @Override
        public void dismiss(BundleReserved bundle) {
            synchronized (JobExecutors.this) {
                for (ExecutorHandle handle : handles) if (bundle.equals(handle.bundle)) handle.dismiss(END_GRACE);
            }
        }

        @Override
        public void giveUp(BundleReserved bundle, String why) {
            JobExecutors.this.giveUp(bundle, why);
        }
    }
}
