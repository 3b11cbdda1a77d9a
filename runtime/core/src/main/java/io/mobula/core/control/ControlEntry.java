package io.mobula.core.control;

import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.directory.DirectoryEntry;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.NodeOffer;
import io.mobula.core.message.PushId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** An entry of the control log. Repeated and outdated entries have no effect. */
public sealed interface ControlEntry {
    /** An entry that never changes anything. If it is committed, its writer was the leader. */
    ControlEntry NOTHING = new Settled(0, -1);

    /** Creates the cluster. The first entry of every log. */
    record ClusterCreated(UUID cluster) implements ControlEntry {}

    /**
     * A process has started as this node. If an earlier process with the same name is still listed as living, this entry declares it dead.
     *
     * @param request identifies the request to join; repetitions have the same value
     * @param member the process's name in the Pekko membership; unique for each process
     */
    record NodeJoined(UUID request, NodeDescription node, NodeRole role, String member, Release release)
            implements ControlEntry {

        public NodeJoined(UUID request, NodeDescription node, NodeRole role, String member) {
            this(request, node, role, member, Release.UNKNOWN);
        }
    }

    /** Occurs only in the logs of earlier releases. Nodes with a lower version cannot join after it. Has no effect if such a node lives. */
    record ProtocolRaised(int version) implements ControlEntry {}

    record NodeDown(ProcessId node, Cause cause, String detail) implements ControlEntry {}

    /** The node accepts no new work. Whatever can run elsewhere moves there with this entry. */
    record NodeDraining(Draining draining) implements ControlEntry {}

    /** The node accepts work again. */
    record NodeUndrained(ProcessId node) implements ControlEntry {}

    /** Replaces the offers of all autoscalers. */
    record NodesOffered(List<NodeOffer> offers) implements ControlEntry {
        public NodesOffered {
            offers = List.copyOf(offers);
        }
    }

    record JobStarted(UUID request, Job job) implements ControlEntry {}

    record DriverDown(ProcessId driver, Cause cause, String detail) implements ControlEntry {}

    /**
     * A node has started an executor for this job.
     *
     * @param host see {@link ClusterView.Executor}; the id is the node's, and applying the entry assigns the executor's own
     */
    record ExecutorJoined(UUID request, ProcessId job, ClusterView.Node host) implements ControlEntry {}

    /**
     * An executor has died.
     *
     * @param ran see {@link ControlEvent.Died}
     * @param blamed the actors whose calls are in {@code ran}; only these use up a restart. If it is empty, the cause is unknown, and all actors do
     */
    record ExecutorDown(
            ProcessId executor, Cause cause, String detail, List<PushId> ran, Optional<List<ActorId>> blamed)
            implements ControlEntry {
        public ExecutorDown {
            ran = List.copyOf(ran);
            blamed = blamed.map(List::copyOf);
        }

        boolean spares(ActorId actor) {
            return blamed.isPresent() && !blamed.get().contains(actor);
        }
    }

    /** The deaths up to this one are settled (REF-8). */
    record SettledUpTo(long index) implements ControlEntry {}

    /**
     * Death {@code index} is settled, in the logs of earlier releases. Has no effect if there was another death, or if a process was started since the decision.
     *
     * @param births value of {@link ControlState#births} when the confirmations were counted
     */
    record Settled(long index, long births) implements ControlEntry {}

    /** Changes of the directory, in order. Each request among them is answered. Related changes are in one entry, so that a new actor gets its node at once. */
    record Directed(List<DirectoryEntry> steps) implements ControlEntry {
        public Directed {
            steps = List.copyOf(steps);
        }
    }
}
