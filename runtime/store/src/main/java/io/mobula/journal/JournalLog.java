package io.mobula.journal;

import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.SavedValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * The replicated log under a cluster's journal, as one node sees it. If this node cannot answer, a stage fails with a
 * message that says why. Thread safety: any thread; nothing blocks for long.
 */
public interface JournalLog {
    /** This node's replica, if it believes that it leads. */
    Optional<JournalReplica> leading();

    /**
     * This node's replica, once it is certain to contain every entry that was acknowledged before this call. Empty if
     * the cluster has no journal.
     */
    CompletionStage<Optional<JournalReplica>> latest();

    /** Creates the journal if the cluster has none. Any of its replicas may become the leader. */
    CompletionStage<Void> create();

    /** Logs an entry, and returns the answer of {@link JournalReplica#apply}. After a failure it may still be applied. */
    CompletionStage<byte[]> append(byte[] entry);

    /** The names of the nodes that have a replica, as far as this node knows; empty if it cannot name them all. */
    List<String> replicaNodes();

    /** The encoded state of the control log on this node; empty until this entry is applied here. */
    default Optional<byte[]> controlState(long entry) {
        return Optional.empty();
    }

    /** The values and code that the living detached actors of each project keep, by this node's replica of the control log. */
    default Map<ProjectName, Set<SavedValue.File>> actorFiles() {
        return Map.of();
    }

    /** The folder of this node's replica, with the remedy for damage in it. */
    String remedyForDamage();
}
