package io.mobula.api;

import io.mobula.api.spi.ProjectName;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Options for {@link Mobula#connect(ConnectOptions)}, such as the address of the cluster and the program's share of it.
 *
 * <p>Most programs use {@link #defaults()} and set environment variables.
 *
 * @param address {@code host:port} or {@code unix:/path} of any node. Empty: {@code MOBULA_ADDRESS}, and if that is not
 *     set, the hosts that {@code mobula cluster up --hosts} has started from {@code directory}, or else a node embedded
 *     in this JVM. {@link #withProject} appends {@code ?project=NAME}
 * @param token a named token, or the cluster's. Empty: {@code MOBULA_TOKEN}, then the file {@code token} in {@code directory}
 * @param directory the cluster's folder, created by {@code mobula cluster init}. Empty: {@code MOBULA_DIR}, then
 *     {@code ~/.mobula}. An embedded program keeps its runs there
 * @param mode how an embedded node isolates tasks; ignored when the program connects to a cluster
 * @param taskOutput whether the program shows what its tasks and actors print on a cluster. Empty:
 *     {@code MOBULA_LOG_TO_DRIVER} decides, {@code on} or {@code off}; the default is {@code on}
 * @param weight the program's share of busy nodes, relative to other programs: weight 2 gets twice as much as weight 1
 * @param quota the largest part of each node that this program may use, even if the rest is idle; 1 for all of it
 */
public record ConnectOptions(
        Optional<String> address,
        Optional<String> token,
        Optional<Path> directory,
        Mode mode,
        Optional<TaskOutput> taskOutput,
        double weight,
        double quota) {
    private static final double LEAST_WEIGHT = 0.001;
    private static final double MOST_WEIGHT = 1_000;
    private static final double LEAST_QUOTA = 0.001;

    private static final String EMBEDDED = "embedded";

    /** The project is no component of its own, because programs may take this record apart with a pattern. */
    private static final String PROJECT = "?project=";

    /** How an embedded node isolates tasks from the program around it. */
    public enum Mode {
        /** Tasks get copies of mutable values and share immutable ones. They also share the program's static fields. */
        SHARED,
        /**
         * Behaves like a cluster, to find errors early: tasks run in a class loader of their own, all values are
         * encoded, and a body that changes a static which the program reads is refused.
         */
        STRICT
    }

    /**
     * Whether this program shows what its tasks and actors print on a cluster. The nodes keep the output in both cases:
     * {@code mobula logs JOB --tasks} prints it.
     */
    public enum TaskOutput {
        /**
         * The program prints each line, with the task or actor that printed it in front. A line appears at most once;
         * if there are too many lines, some are left out. Threads that a task starts print under the task's name.
         * {@link Mobula#close} waits up to 3 s for the last lines.
         */
        SHOWN,
        /** The program prints nothing of it. */
        LEFT_ON_NODES
    }

    public ConnectOptions {
        if (address.isPresent() && address.get().isBlank()) {
            throw new IllegalArgumentException(
                    "The address is blank: give host:port or unix:/path, or leave it out to use MOBULA_ADDRESS");
        }
        if (token.isPresent() && token.get().isBlank()) {
            throw new IllegalArgumentException("The token is blank: leave it out to use MOBULA_TOKEN");
        }
        if (!(weight >= LEAST_WEIGHT && weight <= MOST_WEIGHT))
            throw new IllegalArgumentException("A weight of " + weight + ": it must be from 0.001 to 1000");
        if (!(quota >= LEAST_QUOTA && quota <= 1))
            throw new IllegalArgumentException("A quota of " + quota
                    + ": it is the part of each node that this program may take, from 0.001 to 1; 0.25 is a quarter");
    }

    /** Uses the environment's setting for the output of tasks, weight 1 and no quota. */
    public ConnectOptions(Optional<String> address, Optional<String> token, Optional<Path> directory, Mode mode) {
        this(address, token, directory, mode, Optional.empty(), 1, 1);
    }

    /** Takes everything from the environment variables. */
    public static ConnectOptions defaults() {
        return new ConnectOptions(Optional.empty(), Optional.empty(), Optional.empty(), Mode.SHARED);
    }

    /** Uses a node in this JVM, even if {@code MOBULA_ADDRESS} is set. */
    public static ConnectOptions embedded() {
        return to(EMBEDDED);
    }

    /** Uses a node in this JVM that behaves like a cluster: see {@link Mode#STRICT}. Good for tests. */
    public static ConnectOptions strict() {
        return new ConnectOptions(Optional.of(EMBEDDED), Optional.empty(), Optional.empty(), Mode.STRICT);
    }

    /** Connects to the cluster of the node at this address. */
    public static ConnectOptions to(String address) {
        return new ConnectOptions(Optional.of(address), Optional.empty(), Optional.empty(), Mode.SHARED);
    }

    public ConnectOptions withToken(String token) {
        return new ConnectOptions(address, Optional.of(token), directory, mode, taskOutput, weight, quota);
    }

    public ConnectOptions withDirectory(Path directory) {
        return new ConnectOptions(address, token, Optional.of(directory), mode, taskOutput, weight, quota);
    }

    public ConnectOptions withTaskOutput(TaskOutput output) {
        return new ConnectOptions(address, token, directory, mode, Optional.of(output), weight, quota);
    }

    /**
     * Sets the program's share of busy nodes. When programs compete for a node, one with weight 2 starts twice as much
     * work as one with weight 1.
     *
     * <p>If jobs have their own executors, as by default, weights count only among the jobs of a project that is at its
     * quota or its fair share.
     *
     * @param weight from 0.001 to 1000; default 1
     */
    public ConnectOptions withWeight(double weight) {
        return new ConnectOptions(address, token, directory, mode, taskOutput, weight, quota);
    }

    /**
     * Limits the part of each node that this program may use, even if the rest is idle. With 0.25 it gets at most 2
     * CPUs of a node with 8, a quarter of the node's memory, and a quarter of each other resource.
     *
     * <p>The tasks, actors and placement groups of the program count together. Work that would exceed the quota of a
     * node waits until other work of this program has ended there, or runs on another node; tasks of other programs do
     * not wait behind it. There is one exception to the limit: a task that waits for other tasks lends them its CPUs,
     * and does not wait for these CPUs when it continues.
     *
     * <p>Work that exceeds the quota of every node fails like work that is too large for every node
     * ({@code PLACEMENT_INFEASIBLE}). For example, a program with a quota below 1 never gets the GPU of a node that has
     * only one.
     *
     * <p>The configuration of a node may set a smaller quota ({@code mobula.jobs.quota}); then that one counts.
     *
     * @param part from 0.001 to 1; default 1, no limit
     */
    public ConnectOptions withQuota(double part) {
        return new ConnectOptions(address, token, directory, mode, taskOutput, weight, part);
    }

    /**
     * Chooses the project of this program. The program sees only the runs, named actors, deployments and secrets of that
     * project, and its work counts for the project's quota.
     *
     * @param name a project that {@code mobula project create} has made; otherwise connecting to a cluster fails with
     *     {@code PROJECT_UNKNOWN}
     */
    public ConnectOptions withProject(String name) {
        String both = nodeAddress().orElse("") + PROJECT + new ProjectName(name).text();
        return new ConnectOptions(Optional.of(both), token, directory, mode, taskOutput, weight, quota);
    }

    /** The chosen project. Empty: {@code MOBULA_PROJECT}, then the token's only project, then {@code default}. */
    public Optional<String> project() {
        int start = address.orElse("").indexOf(PROJECT);
        return start < 0 ? Optional.empty() : Optional.of(address.get().substring(start + PROJECT.length()));
    }

    /** The {@link #address} without the project. */
    public Optional<String> nodeAddress() {
        int end = address.orElse("").indexOf(PROJECT);
        if (end < 0) return address;
        return end == 0 ? Optional.empty() : Optional.of(address.get().substring(0, end));
    }

    /** Leaves out the token, because options are often logged. */
    @Override
    public String toString() {
        return "ConnectOptions[address=%s, token=%s, directory=%s, mode=%s, weight=%s, quota=%s]"
                .formatted(
                        address.orElse("from the environment"),
                        token.isPresent() ? "given" : "from the environment",
                        directory.map(Path::toString).orElse("from the environment"),
                        mode,
                        weight,
                        quota);
    }
}
