package io.mobula.core.control;

import io.mobula.core.id.ProcessId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a node's heartbeat says of the jobs that it follows (CTL-20, CTL-22).
 *
 * @param jobs the progress of each job that the node follows or asks for. An executor stands for its job, which only the leader knows
 * @param wanted those of them for which the node waits for an answer
 * @param hasGaps whether the node has been sent only a selection of the deaths
 * @param needsAllDeaths whether the node needs the deaths of all jobs
 */
public record FollowReport(
        Map<ProcessId, JobProgress> jobs, List<ProcessId> wanted, boolean hasGaps, boolean needsAllDeaths) {
    public static final FollowReport NOTHING = new FollowReport(Map.of(), List.of(), false, false);

    public FollowReport {
        jobs = Collections.unmodifiableMap(new TreeMap<>(jobs));
        wanted = List.copyOf(wanted);
    }
}
