package io.mobula.serve.spi;

/** A deployed object with a child process, which must end with its replica even if the replica was not drained. */
public interface ProcessOwner {
    /** Marks the object whose method is the factory. It passes the deployment's variables to the process, also on an embedded node. */
    interface Factory {}

    /** Returns when the process has ended. May be called after {@code close()}. */
    void kill();
}
