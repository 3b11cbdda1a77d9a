package io.mobula.control;

import io.mobula.api.error.ErrorCode;
import io.mobula.control.client.ListedJob;
import io.mobula.core.control.Job;
import io.mobula.core.control.JobChange;
import io.mobula.core.control.OperationAnswer;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.DurableValue;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Messages of a control node to the agents of other nodes. Most of them come from the leader. */
sealed interface ToAgent extends AgentCommand {
    /** Answers {@link ToLeader.Register}: the node has joined and got its id. */
    record Accepted(UUID request, UUID cluster, ProcessId self, Lead lead) implements ToAgent {}

    /** Refuses the node for good: repeating the registration does not help. */
    record Rejected(ErrorCode code, String reason) implements ToAgent {}

    /**
     * The current leader.
     *
     * @param contact Pekko address of the leader, as {@code host:port}
     * @param term grows with every leader
     * @param controlNodes Pekko addresses of all control nodes
     */
    record Lead(String contact, long term, List<String> controlNodes) {
        public Lead {
            controlNodes = List.copyOf(controlNodes);
        }
    }

    /** Announces a new leader. */
    record Leads(Lead lead) implements ToAgent {}

    /**
     * The sender's replica does not lead, or not yet.
     *
     * @param contact Pekko address of the sender
     * @param hint Pekko address of the leader that it follows
     */
    record NotLeading(String contact, Optional<String> hint) implements ToAgent {}

    /**
     * Answers {@link ToLeader.QueryKeeper}.
     *
     * @param contact Pekko address of the sender
     * @param formed whether the sender's replica belongs to a log
     * @param keepers the control nodes in the sender's configuration
     */
    record KeeperState(String contact, boolean formed, List<String> keepers) implements ToAgent {
        public KeeperState {
            keepers = List.copyOf(keepers);
        }
    }

    /** Asks the node to create a replica of the control log. */
    record KeepLog() implements ToAgent {}

    /** Asks the node to remove its replica with this id. */
    record DropLog(String replica) implements ToAgent {}

    /** The log has declared this process dead. */
    record DeclaredDead(ProcessId process, String detail) implements ToAgent {}

    /**
     * Changes of the log's state. Also answers each heartbeat, then possibly without changes.
     *
     * @param prompt see {@link io.mobula.core.control.NodeUpdates.Delivery}
     * @param allJobs whether every node is told of every job at present (CTL-20)
     */
    record Update(Lead lead, StateUpdate changes, boolean prompt, boolean allJobs) implements ToAgent {}

    /** Answers a {@link ToLeader.Request}. */
    record Answered(UUID request, Answer answer) implements ToAgent {}

    sealed interface Answer {
        /**
         * The log has recorded the start of a driver or an executor.
         *
         * @param process id of the new driver or executor
         */
        record Started(ProcessId process) implements Answer {}

        record Found(Job job) implements Answer {}

        record Home(ProcessId node) implements Answer {}

        record NoSuchJob() implements Answer {}

        record Done() implements Answer {}

        record Replied(DirectoryReply reply) implements Answer {}

        record Operated(OperationAnswer answer) implements Answer {}

        /** @param last whether the leader has no further changes */
        record Read(JobChange change, boolean last) implements Answer {}

        record Values(List<DurableValue> named) implements Answer {
            public Values {
                named = List.copyOf(named);
            }
        }

        record Jobs(List<ListedJob> jobs) implements Answer {
            public Jobs {
                jobs = List.copyOf(jobs);
            }
        }
    }
}
