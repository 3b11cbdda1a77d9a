package io.mobula.core.control;

import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.core.directory.AwaitedHosts;
import io.mobula.core.directory.ClusterInfo;
import io.mobula.core.directory.Directory;
import io.mobula.core.directory.DirectoryDecisions;
import io.mobula.core.directory.DirectoryDecisions.Decisions;
import io.mobula.core.directory.DirectoryEntry;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.InfeasibleTimeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Creates the log entries for actors and placement groups, as the leader of the control log. Each new leader uses a new instance, so all time limits start again. Confined. */
public final class DirectoryLeader {
    /** How long actors and groups wait for processes that are starting. An idle machine starts a process within a second; a busy one may need many times as long. */
    private static final long AWAITED_NANOS = 15_000_000_000L;

    private final InfeasibleTimeouts timeouts;
    private final Supplier<Map<ProjectName, Project>> projects;
    private final AwaitedHosts awaited = new AwaitedHosts(AWAITED_NANOS);

    /** @param infeasibleGraceNanos how long actors and groups may wait if they cannot fit into the cluster */
    public DirectoryLeader(long infeasibleGraceNanos) {
        this(infeasibleGraceNanos, Map::of);
    }

    /** @param projects their latest settings, for the quotas */
    public DirectoryLeader(long infeasibleGraceNanos, Supplier<Map<ProjectName, Project>> projects) {
        this.projects = projects;
        this.timeouts = new InfeasibleTimeouts(infeasibleGraceNanos);
    }

    /**
     * The changes to write to the log: the requests, and the placements that are possible after them, so that a new actor gets its node with its first entry.
     *
     * <p>Also contains new reasons why actors and groups wait. Empty if there is nothing to do.
     */
    public List<DirectoryEntry> steps(ControlState state, List<DirectoryRequest> asked, long nowNanos) {
        var steps = new ArrayList<DirectoryEntry>();
        ClusterInfo cluster = state.clusterInfo();
        Directory updated = state.directory();
        for (DirectoryRequest request : asked) {
            var step = new DirectoryEntry.Asked(request);
            // The start of a life changes nothing that decisions depend on.
            if (!(request instanceof DirectoryRequest.ActorStarted))
                updated = updated.apply(step, cluster).directory();
            steps.add(step);
        }
        Decisions decisions = DirectoryDecisions.decide(
                updated, new ControlClusterInfo(state, projects.get()), awaited.at(nowNanos, cluster));
        steps.addAll(decisions.entries());
        steps.addAll(timeouts.expired(decisions.infeasible(), nowNanos));
        return steps;
    }
}
