package io.mobula.core.control;

import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.PublishedState.UpdateLimit;
import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what the leader of the control log sends to which nodes, and when (CTL-18, CTL-20, CTL-22).
 *
 * <p>Every node is told of nodes, and of the jobs that it follows with their deaths. It gets a change at once while a budget of messages lasts. Otherwise only the nodes that wait for the change do, and
 * the others get it with the answer to their next heartbeat. The death of a node, a drain and an offer always go to all at once.
 */
public final class NodeUpdates {
    private static final long SECOND_NANOS = 1_000_000_000;

    private final Limits limits;
    private final JobAudience audience;
    private final DeathSelector selector;

    /** For each node, the progress after all updates that were sent. Its next heartbeat says which have arrived. */
    private final Map<ProcessId, Told> told = new LinkedHashMap<>();

    /** Updates of the present state, with all deaths and without jobs. Many nodes have the same progress. */
    private final Map<Progress, StateUpdate> prepared = new HashMap<>();

    /** The latest progress of living jobs, once it was looked up. Lets a heartbeat skip the jobs that have not changed. */
    private final Map<ProcessId, JobProgress> complete = new HashMap<>();

    private ControlState state;

    /** No node, drain or offer has changed after this version of the view. Later versions differ in executors only. */
    private long nodesVersion;

    /** The time at which the whole budget is available again. */
    private long refilledNanos;

    /**
     * An update for a node.
     *
     * @param prompt whether all nodes get this change at once, so that the node should confirm deaths without waiting for its next heartbeat
     */
    public record Delivery(ProcessId node, StateUpdate update, boolean prompt) {}

    /**
     * The limits of updates.
     *
     * @param processesPerSecond the budget: how many nodes, drivers and executors may be told of changes at once in a second
     * @param commonJobs all nodes are told of all jobs and deaths while there are no more than these
     */
    public record Limits(UpdateLimit size, long processesPerSecond, int commonJobs) {
        public static final Limits DEFAULT = new Limits(UpdateLimit.MESSAGE, 5_000, 32);
    }

    private static final class Told {
        Progress progress;
        final Map<ProcessId, JobProgress> jobs = new LinkedHashMap<>();

        /** The drivers and executors whose deaths the node is sent if it gets a selection. */
        final Set<ProcessId> covered = new LinkedHashSet<>();

        /** Those of them for which it waits for an answer. */
        final Set<ProcessId> wanted = new LinkedHashSet<>();

        final boolean needsAllDeaths;
        boolean hasGaps;

        Told(Progress progress, FollowReport report, boolean keepsLog) {
            this.progress = progress;
            covered.addAll(report.jobs().keySet());
            wanted.addAll(report.wanted());
            needsAllDeaths = keepsLog || report.needsAllDeaths();
            hasGaps = report.hasGaps();
        }
    }

    public NodeUpdates(ControlState state, Limits limits, long nowNanos) {
        this.state = state;
        this.limits = limits;
        this.audience = new JobAudience(state, limits.commonJobs());
        this.selector = new DeathSelector(state, limits.size());
        this.nodesVersion = state.published().view().version();
        this.refilledNanos = nowNanos;
    }

    /** The updates to send because of a newer state. */
    public List<Delivery> applied(ControlState newer, long nowNanos) {
        ControlState older = state;
        state = newer;
        ControlChange change = ControlChange.between(older, newer);
        JobAudience.Concerned concerned = audience.applied(newer, change);
        selector.applied(newer, change);
        concerned.jobs().forEach(complete::remove);
        if (newer.published().progress().equals(older.published().progress())) return List.of();
        prepared.clear();
        boolean urgent = isUrgent(change, older);
        boolean ofNodes = urgent || change.born().stream().anyMatch(ProcessId::isNodeItself);
        if (ofNodes) nodesVersion = newer.published().view().version();

        for (Died died : change.died()) told.remove(died.process());

        boolean toAll = urgent || spend(nowNanos);
        var deliveries = new ArrayList<Delivery>();
        for (ProcessId node : toAll ? told.keySet() : concerned.nodes()) {
            Told has = told.get(node);
            if (has == null) continue;
            List<ProcessId> jobs = concerned.jobs().stream()
                    .filter(job -> has.jobs.containsKey(job) || audience.isFor(node, job))
                    .toList();
            if (jobs.isEmpty() && !ofNodes && getsSelection(has)) continue;
            for (StateUpdate update : sent(node, updates(has, jobs))) deliveries.add(new Delivery(node, update, toAll));
        }
        return deliveries;
    }

    /**
     * The answers to a heartbeat of a living node; at least one, which may be empty. If one is lost, the node ignores those after it, and its next heartbeat says from where to send again.
     *
     * @param reported the processes that the node reports for
     */
    public List<Delivery> heartbeat(
            ProcessId node, Progress progress, FollowReport report, Collection<ProcessId> reported) {
        for (ProcessId process : reported) audience.reported(node, process);
        Told has = toldAccordingTo(node, progress, report);
        List<StateUpdate> updates = sent(node, answers(node, has)); // refuses an impossible progress
        told.put(node, has);
        if (updates.isEmpty()) return List.of(new Delivery(node, StateUpdate.NOTHING, false));
        return updates.stream().map(update -> new Delivery(node, update, false)).toList();
    }

    /** The home of a living driver, as far as heartbeats have shown it. */
    public Optional<ProcessId> homeOf(ProcessId driver) {
        return audience.homeOf(driver);
    }

    /** Whether all nodes are told of all jobs at present. */
    public boolean tellsAllJobs() {
        return audience.isEverybody();
    }

    /** Whether a node that reports this would be sent nothing. */
    public boolean isUpToDate(ProcessId node, Progress progress, FollowReport report) {
        return answers(node, toldAccordingTo(node, progress, report)).isEmpty();
    }

    private Told toldAccordingTo(ProcessId node, Progress progress, FollowReport report) {
        ControlState.Member member = state.members().get(node);
        var has = new Told(progress, report, member != null && member.node().control());
        report.jobs().forEach((process, known) -> {
            if (!process.isNode()) has.jobs.put(process, known);
            else state.executor(process).ifPresent(executor -> has.jobs.putIfAbsent(executor.job(), JobProgress.NONE));
        });
        return has;
    }

    private List<StateUpdate> answers(ProcessId node, Told has) {
        Set<ProcessId> jobs = audience.jobsOf(node);
        jobs.addAll(has.jobs.keySet());
        return updates(has, jobs);
    }

    /** Forgets the jobs whose ends these updates tell the node. */
    private List<StateUpdate> sent(ProcessId node, List<StateUpdate> updates) {
        for (StateUpdate update : updates)
            for (JobChange change : update.jobs())
                if (change.over()) audience.forget(node, change.job().orElseThrow());
        return updates;
    }

    /** Whether the node is sent only the deaths of nodes and of its jobs. */
    private boolean getsSelection(Told has) {
        return !has.needsAllDeaths && !audience.isEverybody();
    }

    /** All that the node lacks of nodes, of deaths and of these jobs. Notes that it is sent. */
    private List<StateUpdate> updates(Told has, Collection<ProcessId> jobs) {
        if (state.published().isTooFarAheadOf(has.progress)) return List.of();
        var updates = new ArrayList<StateUpdate>();
        for (StateUpdate next = next(has); !next.isEmpty(); next = next(has)) {
            updates.add(next);
            has.progress = has.progress.after(next);
            has.hasGaps |= next.selection().after().isPresent();
        }
        if (has.hasGaps) answer(has, jobs, updates);
        else has.covered.addAll(jobs);
        List<JobChange> changes =
                changes(jobs.stream().filter(has.covered::contains).toList(), has.jobs);
        for (JobChange change : changes) {
            ProcessId job = change.job().orElseThrow();
            if (change.over()) {
                has.jobs.remove(job);
                has.covered.remove(job);
            } else {
                has.jobs.put(job, change.until());
            }
        }
        pack(changes, updates);
        return updates;
    }

    private StateUpdate next(Told has) {
        Progress known = has.progress;
        // A view that differs only in executors is no news.
        Progress same = known.isNew() || known.view() < nodesVersion
                ? known
                : new Progress(state.published().view().version(), known.deaths(), known.settled());
        if (getsSelection(has)) return selector.since(same, has.covered);
        return prepared.computeIfAbsent(same, _ -> state.published().forNodeSince(same, limits.size()));
    }

    /** Adds what a node with gaps must know before it follows the processes that it has asked for, and these jobs. */
    private void answer(Told has, Collection<ProcessId> jobs, List<StateUpdate> updates) {
        var open = new LinkedHashSet<>(has.wanted);
        for (ProcessId job : jobs) if (!has.covered.contains(job)) open.add(job);
        for (DeathSelection part : selector.answers(open)) {
            for (ProcessId process : part.followed()) {
                has.covered.add(process);
                has.wanted.remove(process);
                if (!process.isExecutor()) has.jobs.putIfAbsent(process, JobProgress.NONE);
            }
            updates.add(StateUpdate.after(state.lastDeath()).with(part));
        }
    }

    private List<JobChange> changes(Collection<ProcessId> jobs, Map<ProcessId, JobProgress> followed) {
        JobRecords records = state.published().jobs();
        var changes = new ArrayList<JobChange>();
        for (ProcessId job : jobs) {
            JobProgress known = followed.getOrDefault(job, JobProgress.NONE);
            JobProgress enough = complete.get(job);
            if (enough != null && !enough.isAheadOf(known)) continue;
            JobChange next = records.since(job, known, limits.size().bytes());
            for (;
                    !next.isEmpty();
                    next = records.since(job, next.until(), limits.size().bytes())) changes.add(next);
            if (audience.isOver(job)) changes.add(next.asLast());
            else if (state.job(job).isPresent()) complete.put(job, records.progress(job));
        }
        return changes;
    }

    /** Adds the changes to the last update as far as they fit, and to further ones. */
    private void pack(List<JobChange> changes, List<StateUpdate> updates) {
        if (changes.isEmpty()) return;
        StateUpdate onlyJobs = StateUpdate.after(state.lastDeath());
        StateUpdate next = updates.isEmpty() ? onlyJobs : updates.removeLast();
        var part = new ArrayList<JobChange>();
        long bytes = 0;
        for (JobChange change : changes) {
            long more = change.bytes();
            if (bytes + more > limits.size().bytes() && !part.isEmpty()) {
                updates.add(next.with(part));
                next = onlyJobs;
                part.clear();
                bytes = 0;
            }
            part.add(change);
            bytes += more;
        }
        updates.add(next.with(part));
    }

    private boolean isUrgent(ControlChange change, ControlState older) {
        for (Died died : change.died()) if (died.process().isNodeItself()) return true;
        ClusterView before = older.published().view();
        ClusterView now = state.published().view();
        return !before.draining().equals(now.draining()) || !before.offers().equals(now.offers());
    }

    /** Takes one message for each living process from the budget, if it has that many. */
    private boolean spend(long nowNanos) {
        long processes = (long) state.members().size()
                + state.executors().size()
                + state.jobs().size();
        long debtNanos = Math.max(0, refilledNanos - nowNanos) + processes * SECOND_NANOS / limits.processesPerSecond();
        if (debtNanos > SECOND_NANOS) return false;
        refilledNanos = nowNanos + debtNanos;
        return true;
    }
}
