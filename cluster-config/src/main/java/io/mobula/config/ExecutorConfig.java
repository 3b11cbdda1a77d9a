package io.mobula.config;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Settings for the processes that run tasks and actors.
 *
 * @param heapBytes maximum heap of each job's JVM
 * @param flags extra flags for the JVMs of jobs, in addition to those of the node's JVM
 * @param niceness nice value of the JVMs of jobs, 0 to 19
 * @param spares number of JVMs started in advance for new jobs
 * @param keep time that a clean JVM waits for the next job of its owner; zero if each JVM ends with its job
 * @param interruptGrace time that a task or actor has to end after it was interrupted
 * @param memoryFloor part of the machine's memory that must stay free; if less is free, the node kills the process of the largest job
 * @param containerEngine name or path of the program that runs containers; empty for the first that is installed
 * @param containerLimits whether that program limits a container to the CPUs and the memory that it has reserved
 * @param accounts the account for each project's processes; empty if all use the node's
 */
public record ExecutorConfig(
        long heapBytes,
        List<String> flags,
        int niceness,
        int spares,
        Duration keep,
        Duration interruptGrace,
        double memoryFloor,
        Optional<String> containerEngine,
        boolean containerLimits,
        Map<String, String> accounts) {
    public ExecutorConfig {
        flags = List.copyOf(flags);
        accounts = Map.copyOf(accounts);
    }
}
