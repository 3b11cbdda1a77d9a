package io.mobula.api.resource;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Starts and stops nodes for {@code mobula autoscale}, for example as machines of a cloud. The command finds
 * implementations with {@link java.util.ServiceLoader}.
 *
 * <p>Thread safety: one thread uses a provider and its pool.
 */
public interface NodeProvider {
    /** The value of {@code --provider} that selects this provider. */
    String name();

    /** The default of {@code --join-timeout}: the time after which a node that has not joined is stopped. */
    default Duration joinTimeout() {
        return Duration.ofMinutes(5);
    }

    /**
     * Prepares to start nodes. Refuses wrong settings with an {@link IllegalArgumentException}.
     *
     * @param folder the cluster's folder, with its token and certificates
     * @param settings the keys and values of the options {@code --set}
     */
    Pool open(Path folder, Map<String, String> settings) throws IOException;

    /** A kind of node, with the resources and labels that such a node has once it has joined. */
    record NodeType(String name, Resources resources, Map<String, String> labels) {}

    /** The provider's nodes in one cluster. After an exception, the autoscaler prints it and goes on. */
    interface Pool extends AutoCloseable {
        /** At least one type. Work gets the first type that fits it, so list the cheapest first. */
        List<NodeType> types();

        /**
         * The type of each node by its {@code node.name}, from the return of its {@link #start} until it has ended or
         * {@link #stop} has returned. Includes the nodes that an earlier autoscaler has left running.
         */
        Map<String, String> nodes() throws IOException;

        /** Starts a node and returns its {@code node.name}, without waiting until it joins the cluster. */
        String start(String type) throws IOException;

        /** Ends a node and releases its machine. Also called for a node that has ended by itself. */
        void stop(String node) throws IOException;

        /** Whether {@link #close} ends the nodes. If so, the autoscaler drains them first. */
        default boolean endsNodesOnClose() {
            return false;
        }

        @Override
        void close() throws IOException;
    }
}
