package io.mobula.core.message;

/** The reason why an actor, or one of its lives between restarts, has ended. */
public enum ActorEnd {
    /** A program called {@code kill()}. */
    KILLED(1),
    /** A program called {@code stop()} or {@code exit()}. */
    STOPPED(2),
    /** No handle to the actor is left. */
    UNREACHABLE(3),
    /** The factory threw, or {@code restore} did, or the directory refused to create the actor. */
    CREATION_FAILED(4),
    /** Its node or its process died, and it may not be restarted (again). */
    NODE_DIED(5),
    /** The process that started it died, or its job ended. */
    OWNER_ENDED(6),
    /** Its placement group was removed. */
    GROUP_REMOVED(7),
    /** The actor never started, because no node can ever provide its resources. */
    INFEASIBLE(8),
    /**
     * The actor never started, because it needs more than its project's whole quota. Its code is that of
     * {@link #INFEASIBLE}, and a field that tells the two apart.
     */
    OVER_QUOTA(8),
    /** It ended so long ago that the directory has forgotten it. */
    FORGOTTEN(9),
    /** The actor's host is being drained, or the actor has asked to move. The actor starts again elsewhere, which does not count as a restart. */
    MOVED(10);

    private final int code;

    ActorEnd(int code) {
        this.code = code;
    }

    /** The number in frames and in the control log; must never change. */
    public int code() {
        return code;
    }
}
