package io.mobula.core.control;

import io.mobula.core.id.ProcessId;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The jobs that a node follows, and how far it has heard each (CTL-20). It follows a job from the leader's first word of it, or from the request of a process, until the leader says that the job is
 * over. Also sees to it that the node misses no death of these jobs (CTL-22).
 */
public final class FollowedJobs {
    /** The most requests that wait for their answer. Beyond that one is dropped, so that no process can make the node's heartbeats too large. */
    static final int MOST_WANTED = 4_096;

    private final Map<ProcessId, JobProgress> followed = new TreeMap<>();

    /** Drivers and executors whose jobs were asked for, oldest first. */
    private final LinkedHashSet<ProcessId> wanted = new LinkedHashSet<>();

    private boolean needsAllDeaths;
    private boolean unreported;

    /** Starts to follow the job of a driver or an executor. Returns the node's state, which may follow the process already. */
    public PublishedState follow(PublishedState known, ProcessId process) {
        unreported |= !isAnswered(known, process) && !wanted.contains(process);
        return expect(known, process);
    }

    /** Like {@link #follow}, for a process of this node or a driver of this home. It needs no early heartbeat: the leader tells the node of its job anyway. */
    public PublishedState expect(PublishedState known, ProcessId process) {
        if (isAnswered(known, process) || !wanted.add(process)) return known;
        if (wanted.size() <= MOST_WANTED) return withoutWaiting(known, process);
        // The request that is dropped has had no answer, so nobody relies on it.
        wanted.stream().filter(one -> !known.follows(one)).findFirst().ifPresent(wanted::remove);
        return wanted.contains(process) ? withoutWaiting(known, process) : known;
    }

    private boolean isAnswered(PublishedState known, ProcessId process) {
        if (process.isExecutor())
            return known.jobs().knows(process) || known.deaths().contains(process);
        return followed.containsKey(process)
                && (known.follows(process) || known.deaths().contains(process));
    }

    /** A node that has all deaths knows at once whether a process is dead. It accepts no later update that leaves this process out. */
    private static PublishedState withoutWaiting(PublishedState known, ProcessId process) {
        return known.deaths().hasGaps() || known.progress().isNew() ? known : known.following(process);
    }

    /** Makes the leader send this node the deaths of all jobs from now on. */
    public void needAllDeaths() {
        needsAllDeaths = true;
        unreported = true;
    }

    /** Applies an update of the leader to the node's state. */
    public PublishedState learn(PublishedState known, StateUpdate update) {
        if (leavesOutFollowed(known, update)) return known;
        PublishedState now = known.learn(update);
        if (known.progress().isNew()) for (ProcessId process : wanted) now = withoutWaiting(now, process);
        // An older update may lack the death of a process that it lists, and a list with gaps may never get it.
        if (now.deaths().hasGaps() && update.lastDeath() != now.deaths().last()) return now;
        for (ProcessId process : update.selection().followed()) {
            if (process.isExecutor()) continue;
            now = now.following(process);
            followed.putIfAbsent(process, JobProgress.NONE);
            wanted.remove(process);
        }
        if (now.isReadyForJobsOf(update)) now = merge(now, update.jobs());
        for (Iterator<ProcessId> each = wanted.iterator(); each.hasNext(); ) {
            ProcessId process = each.next();
            if (process.isExecutor() && isAnswered(now, process)) each.remove();
        }
        return now;
    }

    /** Whether the update was made before the leader knew all that this node follows. The next heartbeat tells it. */
    private boolean leavesOutFollowed(PublishedState known, StateUpdate update) {
        if (update.selection().after().isEmpty()
                || update.lastDeath() <= known.deaths().last()) return false;
        var covered = new HashSet<>(update.selection().covered());
        return !covered.containsAll(followed.keySet())
                || wanted.stream().anyMatch(process -> known.follows(process) && !covered.contains(process));
    }

    /** Adds the changes that leave no gap. The next heartbeat asks for the others again. */
    private PublishedState merge(PublishedState known, List<JobChange> changes) {
        PublishedState now = known;
        JobRecords records = known.jobs();
        for (JobChange change : changes) {
            ProcessId job = change.job().orElseThrow();
            JobProgress progress = followed.getOrDefault(job, JobProgress.NONE);
            boolean isNew = !followed.containsKey(job);
            if (change.since().isAheadOf(progress) || (isNew && known.deaths().hasGaps())) continue;
            if (isNew) now = now.following(job);
            records = records.merge(change, known.deaths());
            if (!known.deaths().hasGaps()) wanted.remove(job);
            if (change.over()) followed.remove(job);
            else followed.put(job, progress.after(change));
        }
        return changes.isEmpty() ? known : now.with(records);
    }

    /** Whether a heartbeat should be sent now, because a process waits for something that the leader has not been asked for. */
    public boolean isDue() {
        return unreported;
    }

    /** The report for a heartbeat that is being sent. */
    public FollowReport report(PublishedState known) {
        unreported = false;
        var all = new TreeMap<>(followed);
        for (ProcessId process : wanted) all.put(process, JobProgress.NONE);
        return new FollowReport(all, List.copyOf(wanted), known.deaths().hasGaps(), needsAllDeaths);
    }
}
