package io.mobula.cli;

import io.mobula.config.MobulaConfig;
import io.mobula.output.OutputLog;
import java.time.Duration;
import java.util.Optional;

/** Starts a node in this JVM. */
@FunctionalInterface
public interface NodeStarter {
    /**
     * Returns when the node has joined its cluster. Throws if it cannot join.
     *
     * @param output log of everything that this process prints
     */
    RunningNode start(MobulaConfig config, OutputLog output);

    /** A node that runs. Thread safety: any thread may call {@code close}, more than once. */
    interface RunningNode extends AutoCloseable {
        /** The address where the node listens, as {@code host:port}. */
        String address();

        /** The node's id with its incarnation, such as {@code node-2.1}. */
        String identity();

        /** Returns when the node has stopped, by {@link #close} or because the cluster declared it dead. */
        void awaitStopped() throws InterruptedException;

        /** Begins to drain the node, and stops it within this time. */
        default void terminate(Duration grace) {
            close();
        }

        /** Whether the node stopped for a restart, so that its supervisor must start it again. */
        default boolean restarts() {
            return false;
        }

        /** The reason why the cluster declared the node dead; empty if it did not. */
        Optional<String> declaredDead();

        @Override
        void close();
    }
}
