package io.mobula.core.control;

import io.mobula.core.id.ProcessId;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The jobs that a node follows, and how far it has heard each (CTL-20). It follows a job from its first change, or from the request of a process, until the leader says that the job is over. */
public final class FollowedJobs {
    /** The most requests that wait for their first change. Beyond that the oldest is dropped, so that no process can make the node's heartbeats too large. */
    static final int MOST_WANTED = 4_096;

    private final Map<ProcessId, JobProgress> followed = new TreeMap<>();

    /** Drivers and executors whose jobs were asked for, oldest first. */
    private final LinkedHashSet<ProcessId> wanted = new LinkedHashSet<>();

    private boolean unreported;

    /** Starts to follow the job of a driver or an executor. */
    public void follow(ProcessId process) {
        if (followed.containsKey(process) || !wanted.add(process)) return;
        if (wanted.size() > MOST_WANTED) wanted.removeFirst();
        unreported = true;
    }

    /** Applies an update of the leader to the node's state. */
    public PublishedState learn(PublishedState known, StateUpdate update) {
        PublishedState now = known.learn(update);
        if (now.isReadyForJobsOf(update)) now = now.with(merge(now.jobs(), update.jobs(), now.deaths()));
        return now;
    }

    /** Adds the changes that leave no gap to the records. The next heartbeat asks for the others again. */
    public JobRecords merge(JobRecords known, List<JobChange> changes, DeathList deaths) {
        JobRecords now = known;
        for (JobChange change : changes) {
            ProcessId job = change.job().orElseThrow();
            JobProgress progress = followed.getOrDefault(job, JobProgress.NONE);
            if (change.since().isAheadOf(progress)) continue;
            now = now.merge(change, deaths);
            wanted.remove(job);
            if (change.over()) followed.remove(job);
            else followed.put(job, progress.after(change));
        }
        for (Iterator<ProcessId> each = wanted.iterator(); each.hasNext(); ) {
            ProcessId process = each.next();
            if (process.isExecutor() && (now.knows(process) || deaths.contains(process))) each.remove();
        }
        return now;
    }

    /** Whether a heartbeat should be sent now, because a process waits for a job that the leader has not been asked for. */
    public boolean isDue() {
        return unreported;
    }

    /** The progress by job, for a heartbeat that is being sent. An executor stands for its job, which only the leader knows. */
    public Map<ProcessId, JobProgress> report() {
        unreported = false;
        var all = new TreeMap<>(followed);
        for (ProcessId process : wanted) all.put(process, JobProgress.NONE);
        return all;
    }
}
