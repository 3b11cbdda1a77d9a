package io.mobula.core.message;

import io.mobula.core.id.ProcessId;
import java.util.List;

/**
 * The reason why an actor or a placement group has no node.
 *
 * @param text the reason in words, for people only
 * @param nodes the nodes that must start an executor; empty unless the kind is {@link Kind#EXECUTORS}
 */
public record WaitReason(Kind kind, String text, List<ProcessId> nodes) {
    public enum Kind {
        /** No program acts on the reason. Usually no node has room. */
        OTHER,
        /** The leader of the control log has not looked at the group yet. */
        UNDECIDED,
        /** The best nodes have no executor of the job yet. They start one when they see this reason. */
        EXECUTORS,
        /** The actor has room, and its own process starts. */
        OWN_PROCESS,
        /** The project's quota is in use or too small, so more nodes would not help. */
        QUOTA
    }

    public WaitReason {
        nodes = List.copyOf(nodes);
    }

    public WaitReason(Kind kind, String text) {
        this(kind, text, List.of());
    }

    public static WaitReason other(String text) {
        return new WaitReason(Kind.OTHER, text);
    }

    /** Whether there is room, and only a process must start. */
    public boolean isStart() {
        return kind == Kind.EXECUTORS || kind == Kind.OWN_PROCESS;
    }

    public boolean isQuota() {
        return kind == Kind.QUOTA;
    }
}
