package io.mobula.core.directory;

import io.mobula.api.spi.rule.Transitions;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.WaitReason;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The current state of a placement group, as the directory sends it to every process.
 *
 * @param epoch number of the placement; reservations for earlier ones are not valid
 */
public record GroupRecord(GroupSpec spec, long version, int epoch, State state) {
    /** The reason for waiting until the first decision. */
    static final WaitReason UNDECIDED = new WaitReason(WaitReason.Kind.UNDECIDED, "no nodes have been chosen yet");

    public sealed interface State {}

    static final Transitions<Class<? extends State>> MOVES = new Transitions<>(
            "A placement group in the directory",
            Waiting.class,
            Map.of(
                    Waiting.class, Set.of(Placed.class, Removed.class),
                    Placed.class, Set.of(Ready.class, Waiting.class, Removed.class),
                    Ready.class, Set.of(Waiting.class, Removed.class)));

    /** At least one bundle has no node, so no bundle is reserved. */
    public record Waiting(WaitReason reason) implements State {
        public String why() {
            return reason.text();
        }
    }

    /** Each bundle has a node, and the nodes are reserving the resources. */
    public record Placed(List<ProcessId> nodes) implements State {
        public Placed {
            nodes = List.copyOf(nodes);
        }
    }

    /** All nodes have reserved their bundles. */
    public record Ready(List<ProcessId> nodes) implements State {
        public Ready {
            nodes = List.copyOf(nodes);
        }
    }

    /** @param isOverQuota whether the group needs more than its project's whole quota */
    public record Removed(String why, boolean isOverQuota) implements State {
        public Removed(String why) {
            this(why, false);
        }
    }

    /** The same group with a new state. */
    GroupRecord next(long laterVersion, int nextEpoch, State next) {
        return new GroupRecord(spec, laterVersion, nextEpoch, Transitions.follow(MOVES, state, next, spec.id()));
    }

    /** Whether the group waits for room, and not only for a decision or for the start of executors. */
    public boolean lacksRoom() {
        return state instanceof Waiting(WaitReason reason)
                && reason.kind() != WaitReason.Kind.UNDECIDED
                && !reason.isStart();
    }

    public GroupId id() {
        return spec.id();
    }

    /** The process of each bundle; empty if the group waits or is removed. */
    public List<ProcessId> hosts() {
        return switch (state) {
            case Placed(List<ProcessId> nodes) -> nodes;
            case Ready(List<ProcessId> nodes) -> nodes;
            case Waiting _, Removed _ -> List.of();
        };
    }

    public boolean isRemoved() {
        return state instanceof Removed;
    }
}
