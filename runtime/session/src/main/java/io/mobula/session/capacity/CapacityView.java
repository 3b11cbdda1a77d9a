package io.mobula.session.capacity;

import io.mobula.core.control.ClusterView;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.waiting.CapacityUse;
import io.mobula.core.waiting.ResourceUsers;
import io.mobula.process.LocalProcess;
import java.util.LinkedHashMap;
import java.util.function.Supplier;

/** The nodes, actors and placement groups that one process knows. */
public record CapacityView(LocalProcess process, Supplier<ClusterView> cluster, CapacityUse.Nodes nodes) {
    /** The use of the cluster's resources: this view together with the answers of nodes. */
    public CapacityUse use(ResourceUsers occupants, NodeQuestions.Jobs jobs) {
        var actors = new LinkedHashMap<ActorId, ActorRecord>();
        process.actors().living().forEach(actor -> actors.put(actor.id(), actor));
        jobs.actors().forEach(actor -> actors.putIfAbsent(actor.id(), actor));
        var groups = new LinkedHashMap<GroupId, GroupRecord>();
        process.groups().present().forEach(group -> groups.put(group.id(), group));
        jobs.groups().forEach(group -> groups.putIfAbsent(group.id(), group));
        return new CapacityUse(
                nodes, cluster.get(), actors.values(), groups.values(), occupants.running(), jobs.notes());
    }
}
