package io.mobula.core.control;

import io.mobula.core.id.ProcessId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * What a node's heartbeat says of the jobs that it follows (CTL-20, CTL-22).
 *
 * @param jobs the progress of each job that the node follows or asks for. An executor stands for its job, which only the leader knows
 * @param wanted those of them for which the node waits for an answer
 * @param hasGaps whether the node has been sent only a selection of the deaths
 * @param allDeaths present if the node needs all deaths: the last one up to which it has them all
 */
public record FollowReport(
        Map<ProcessId, JobProgress> jobs, List<ProcessId> wanted, boolean hasGaps, OptionalLong allDeaths) {
    public static final FollowReport NOTHING = of(Map.of());

    public FollowReport {
        jobs = Collections.unmodifiableMap(new TreeMap<>(jobs));
        wanted = List.copyOf(wanted);
    }

    /** The report of a node that speaks a protocol version before {@link DeathSelection#SINCE_PROTOCOL}. */
    public static FollowReport of(Map<ProcessId, JobProgress> jobs) {
        return new FollowReport(jobs, List.of(), false, OptionalLong.empty());
    }
}
