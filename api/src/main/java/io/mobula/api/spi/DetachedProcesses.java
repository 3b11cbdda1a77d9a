package io.mobula.api.spi;

/** Implemented by the runtime's sessions, so that a library can ask before it relies on a detached actor's own process. */
public interface DetachedProcesses {
    /**
     * Whether a detached actor can get a process of its own: true on a cluster, false on an embedded node.
     *
     * <p>Failure: {@code ConnectionException} with {@code VERSION_MISMATCH} if the cluster is too old for that.
     *
     * @param what names the work that needs the process, for the message
     */
    boolean hasDetachedProcesses(String what);
}
