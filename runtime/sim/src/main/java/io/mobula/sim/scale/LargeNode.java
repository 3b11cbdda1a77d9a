package io.mobula.sim.scale;

import io.mobula.core.control.ClusterView;
import io.mobula.core.control.FollowReport;
import io.mobula.core.control.FollowedJobs;
import io.mobula.core.control.NodeConfirmations;
import io.mobula.core.control.PublishedState;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.id.ProcessId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A node of a {@link LargeCluster}. Nodes that know the same nodes share their list, so that a thousand of them fit into one heap and one thread. */
final class LargeNode {
    final ProcessId self;
    final NodeConfirmations confirmations = new NodeConfirmations();
    final FollowedJobs followed = new FollowedJobs();

    /** The drivers and executors that this node tells what it hears. */
    final Set<ProcessId> attached = new LinkedHashSet<>();

    /** This node's executor of each job. */
    final Map<ProcessId, ProcessId> executors = new HashMap<>();

    PublishedState known = PublishedState.NOTHING;

    LargeNode(ProcessId self) {
        this.self = self;
    }

    ClusterView view() {
        return known.view();
    }

    Progress progress() {
        return known.progress();
    }

    FollowReport report() {
        return followed.report(known);
    }

    /** @param shared a state for each version of the view that a node has reached lately */
    void learn(StateUpdate update, Map<Long, PublishedState> shared) {
        Optional<Long> version =
                update.view().filter(change -> change.draining().isPresent()).map(StateUpdate.ViewChange::version);
        PublishedState same = version.map(shared::get).orElse(null);
        if (same != null && !progress().isNew())
            known = new PublishedState(
                    same.view().with(known.view().executors()),
                    same.membership(),
                    known.deaths(),
                    known.jobs(),
                    known.following());
        known = followed.learn(known, update);
        if (version.isPresent() && known.view().version() == version.get()) shared.putIfAbsent(version.get(), known);
    }
}
