package io.mobula.core.directory;

import io.mobula.api.spi.ProjectName;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.JobShare;
import io.mobula.core.message.NodeOffer;
import io.mobula.core.share.Compute;
import java.util.List;
import java.util.Optional;

/** Information about the cluster that the directory needs for its decisions. */
public interface ClusterInfo {
    /**
     * A node with its resources, as a place for actors and bundles.
     *
     * @param name the node's name in messages
     */
    record Site(ProcessId node, String name, Demand capacity) {}

    /** The living nodes, sorted by id. */
    List<Site> nodes();

    /** The nodes that autoscalers would start. */
    default List<NodeOffer> offers() {
        return List.of();
    }

    /** The living node with this id, or the node of the living executor with this id. */
    Optional<Site> node(ProcessId id);

    /** The process on this node that runs the job's tasks and actors; empty while it is starting. */
    default Optional<ProcessId> host(ProcessId node, ProcessId job) {
        return Optional.of(node);
    }

    /** Whether new actors and bundles may be placed on this living node, or on that of this executor. False if it is being drained. */
    default boolean takesNew(ProcessId node) {
        return true;
    }

    /** The quota and weight of a job that is alive or has living detached actors. */
    default JobShare jobShare(ProcessId job) {
        return JobShare.USUAL;
    }

    /** Known only for decisions: the quotas are not in the control log, so applying an entry must not depend on them. */
    default Compute quota(ProjectName project) {
        return Compute.UNLIMITED;
    }

    /** The size of the largest snapshot whose bytes the directory keeps itself. */
    default int maxInlineSnapshotBytes() {
        return Directory.MAX_INLINE_SNAPSHOT_BYTES;
    }

    /** Whether the process has been started and is not dead. */
    boolean lives(ProcessId process);
}
