package io.mobula.sim.scale;

import io.mobula.core.control.ClusterView;
import io.mobula.core.control.FollowedJobs;
import io.mobula.core.control.JobRecords;
import io.mobula.core.control.NodeConfirmations;
import io.mobula.core.control.PublishedState;
import io.mobula.core.id.ProcessId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** A node of a {@link LargeCluster}. Nodes that know the same nodes and deaths share that state, so that a thousand of them fit into one heap and one thread. */
final class LargeNode {
    final ProcessId self;
    final NodeConfirmations confirmations = new NodeConfirmations();
    final FollowedJobs followed = new FollowedJobs();

    /** The drivers and executors that this node tells what it hears. */
    final Set<ProcessId> attached = new LinkedHashSet<>();

    /** This node's executor of each job. */
    final Map<ProcessId, ProcessId> executors = new HashMap<>();

    /** Without jobs. */
    PublishedState shared = PublishedState.NOTHING;

    JobRecords jobs = JobRecords.EMPTY;

    LargeNode(ProcessId self) {
        this.self = self;
    }

    ClusterView view() {
        return shared.view().with(jobs.executors().all());
    }

    /** The state from which the node makes updates, which do not need the executors in its view. */
    PublishedState known() {
        return new PublishedState(shared.view(), shared.membership(), shared.deaths(), jobs);
    }
}
