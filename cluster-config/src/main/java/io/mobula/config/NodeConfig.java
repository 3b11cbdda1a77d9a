package io.mobula.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Settings of one node: its name, its addresses, and the resources that it offers.
 *
 * @param port port where the node listens; 0 for any free port
 * @param portRange ports for executors and for connections between tasks
 * @param unixSocket path of the Unix socket; empty if it is off
 * @param flags extra flags for the node's JVM
 * @param resources resources other than CPUs and memory, such as GPUs, with their amounts
 * @param labels labels of the node, which tasks and actors can request
 * @param terminationGrace longest time from SIGTERM to the exit of the node
 */
public record NodeConfig(
        String name,
        String host,
        int port,
        PortRange portRange,
        Optional<Path> unixSocket,
        Path dataDir,
        double cpus,
        long memoryBytes,
        long heapBytes,
        List<String> flags,
        Map<String, Double> resources,
        Map<String, String> labels,
        Duration terminationGrace) {

    public NodeConfig {
        flags = List.copyOf(flags);
        resources = Collections.unmodifiableMap(new TreeMap<>(resources));
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }

    /** Whether only this machine can reach the node. */
    public boolean isLoopback() {
        return Hosts.isLoopback(host);
    }

    /** The address as {@code host:port}, with an IPv6 host in brackets. */
    public String address() {
        return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port;
    }
}
