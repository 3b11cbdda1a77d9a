package io.mobula.core.directory;

import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.WaitReason;
import java.util.List;

/** One change of the directory in the control log. Outdated and repeated entries have no effect. */
public sealed interface DirectoryEntry {
    /** A request from a process to the directory. Applying the entry produces the reply. */
    record Asked(DirectoryRequest request) implements DirectoryEntry {}

    /** A decision of {@link DirectoryDecisions}. It is valid only for this epoch, and only if the node still lives and has room. */
    sealed interface Decided extends DirectoryEntry {}

    record ActorPlaced(ActorId actor, int epoch, ProcessId at) implements Decided {}

    record ActorWaits(ActorId actor, int epoch, WaitReason why) implements Decided {}

    /** The actor cannot fit into the current cluster and has waited too long. */
    record ActorGivenUp(ActorId actor, int epoch, WaitReason why) implements Decided {}

    /**
     * The leader has chosen nodes for the bundles of a group.
     *
     * @param nodes the node of each bundle; bundles that had a node keep it
     */
    record GroupPlaced(GroupId group, int epoch, List<ProcessId> nodes) implements Decided {
        public GroupPlaced {
            nodes = List.copyOf(nodes);
        }
    }

    record GroupWaits(GroupId group, int epoch, WaitReason why) implements Decided {}

    record GroupGivenUp(GroupId group, int epoch, WaitReason why) implements Decided {}
}
