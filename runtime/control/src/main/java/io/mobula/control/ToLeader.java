package io.mobula.control;

import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.FollowReport;
import io.mobula.core.control.Job;
import io.mobula.core.control.JobProgress;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.control.NodeRole;
import io.mobula.core.control.Operation;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.Release;
import io.mobula.core.control.Replica;
import io.mobula.core.control.ValueQuestion;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.id.ProcessId;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Messages of a node to the leader of the control log. Any of them may be lost, so senders repeat them. */
sealed interface ToLeader {
    /**
     * Asks to join the cluster.
     *
     * @param cluster id of the wanted cluster; empty: any
     * @param member Pekko's name for the sender, see {@link MembershipSystem#member}
     */
    record Register(
            UUID request,
            Optional<UUID> cluster,
            String token,
            NodeDescription node,
            NodeRole role,
            String member,
            Release release)
            implements ToLeader {
        /** Leaves the token out, because the text may be logged. */
        @Override
        public String toString() {
            return "Register[" + node.name() + ", " + member + "]";
        }
    }

    /**
     * Says that a node is alive, which events it has received, and which deaths its processes have handled.
     *
     * @param pekko whether the node is a member of the Pekko cluster
     * @param confirmations the last death handled by each process that the node reports for (REF-7), including the node itself
     */
    record Heartbeat(
            ProcessId process,
            UUID cluster,
            PekkoMembership pekko,
            Progress progress,
            FollowReport follows,
            Map<ProcessId, Long> confirmations)
            implements ToLeader {
        public Heartbeat {
            confirmations = Map.copyOf(confirmations);
        }
    }

    enum PekkoMembership {
        JOINED,
        NOT_JOINED
    }

    /** Asks another control node whether the cluster already has a log. Sent by a control node whose folder is empty; answered with {@link ToAgent.KeeperState} once the other's replica is open. */
    record QueryKeeper(UUID cluster, String token) implements ToLeader {
        /** Leaves the token out, because the text may be logged. */
        @Override
        public String toString() {
            return "QueryKeeper";
        }
    }

    /** Offers a replica that is not in the group, or that hears no leader. */
    record Offer(UUID cluster, String token, Replica replica) implements ToLeader {
        /** Leaves the token out, because the text may be logged. */
        @Override
        public String toString() {
            return "Offer[" + replica + "]";
        }
    }

    /**
     * A request that the leader answers with {@link ToAgent.Answered}.
     *
     * @param request id, the same for every repetition
     */
    record Request(UUID request, UUID cluster, ProcessId process, Ask ask) implements ToLeader {}

    sealed interface Ask {
        record StartJob(Job job) implements Ask {}

        record FindJob(ProcessId driver) implements Ask {}

        /** Answered with {@link ToAgent.Answer.Home}, or with NoSuchJob if the driver is dead. */
        record FindHome(ProcessId driver) implements Ask {}

        record EndDriver(ProcessId driver, Cause cause, String detail) implements Ask {}

        /** Answered with {@link ToAgent.Answer.Started}, or with Done if the node or the job is dead. */
        record StartExecutor(ClusterView.Executor executor) implements Ask {}

        record EndExecutor(ControlEntry.ExecutorDown death) implements Ask {}

        record AskDirectory(DirectoryRequest request) implements Ask {}

        record ListJobs() implements Ask {}

        /** Asks for the next part of the executors, actors and groups of all jobs. */
        record ReadJobs(JobProgress known) implements Ask {}

        record ReadValues(ValueQuestion question) implements Ask {}

        record Operate(Operation operation) implements Ask {}

        /** The node leaves the cluster. */
        record Leave() implements Ask {}
    }
}
