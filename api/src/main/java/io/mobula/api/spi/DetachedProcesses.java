package io.mobula.api.spi;

/** Implemented by the runtime's sessions, so that a library can ask before it relies on a detached actor's own process. */
public interface DetachedProcesses {
    /** Whether a detached actor can get a process of its own: true on a cluster, false on an embedded node. */
    boolean hasDetachedProcesses();
}
