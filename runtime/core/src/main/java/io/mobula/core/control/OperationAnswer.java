package io.mobula.core.control;

import java.util.List;

/** The answer to an {@link Operation}. */
public sealed interface OperationAnswer {
    /**
     * The operation is complete. Contains the state of the control plane afterwards.
     *
     * @param leader name of the leader's node
     */
    record Reported(String leader, long term, List<Keeper> keepers) implements OperationAnswer {
        public Reported {
            keepers = List.copyOf(keepers);
        }
    }

    /**
     * A replica of the control log.
     *
     * @param node the node's name, or its address if no such node is in the cluster
     * @param applied the last entry that the replica is known to have
     * @param silentMillis time since its last answer to the leader
     */
    record Keeper(String node, String contact, String id, boolean leads, long applied, long silentMillis) {}

    /** The operation was refused. The text contains the reason and the remedy. */
    record Refused(String text) implements OperationAnswer {}
}
