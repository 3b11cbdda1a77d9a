package io.mobula.core.control;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.NodeOffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * The processes in the cluster, according to the control log. Used to place tasks. No invariant depends on how recent it is.
 *
 * @param version increases with every change of the nodes, drains and offers
 * @param nodes the living nodes, sorted by id
 * @param draining the living nodes that accept no new work
 * @param executors the living executors, sorted by id. Outside the control log, those of the followed jobs (CTL-20)
 * @param starting nodes where the job has no executor yet; only in the view of a single job
 * @param offers the nodes that autoscalers would start
 */
public record ClusterView(
        long version,
        List<Node> nodes,
        List<Draining> draining,
        List<Executor> executors,
        List<Node> starting,
        List<NodeOffer> offers) {
    public static final ClusterView EMPTY = new ClusterView(0, List.of());

    public ClusterView {
        nodes = List.copyOf(nodes);
        draining = List.copyOf(draining);
        executors = List.copyOf(executors);
        starting = List.copyOf(starting);
        offers = List.copyOf(offers);
    }

    public ClusterView(long version, List<Node> nodes, List<Draining> draining, List<Executor> executors) {
        this(version, nodes, draining, executors, List.of(), List.of());
    }

    public ClusterView(long version, List<Node> nodes, List<Draining> draining) {
        this(version, nodes, draining, List.of());
    }

    public ClusterView(long version, List<Node> nodes) {
        this(version, nodes, List.of());
    }

    /** The drain of this node, or of this executor's node. */
    public Optional<Draining> draining(ProcessId process) {
        for (Draining one : draining) if (one.node().equals(process.node())) return Optional.of(one);
        return Optional.empty();
    }

    /** Whether the node is drained in order to leave the cluster, and not only to restart. */
    public boolean isToldToLeave(ProcessId node) {
        return draining(node).filter(one -> one.aim() == Draining.Aim.LEAVE).isPresent();
    }

    /** The processes that run the tasks of this job: the nodes themselves, or the job's latest executor on each node. Nodes without an executor yet are {@link #starting}. */
    public ClusterView of(ProcessId job) {
        if (executors.isEmpty() && nodes.stream().noneMatch(Node::keepsJobsApart)) return this;
        var hosts = new ArrayList<Node>();
        var latest = new HashMap<ProcessId, Node>(); // by node
        for (Executor executor : executors) {
            if (executor.isForOneBundle()) hosts.add(executor.host());
            else if (executor.job().equals(job))
                latest.merge(executor.process().node(), executor.host(), ClusterView::later);
        }
        hosts.addAll(latest.values());
        var without = new ArrayList<Node>();
        for (Node node : nodes) {
            if (!node.keepsJobsApart()) hosts.add(node);
            else if (!latest.containsKey(node.process())) without.add(node);
        }
        hosts.sort(Comparator.comparing(Node::process));
        return new ClusterView(version, hosts, draining, List.of(), job.isNode() ? List.of() : without, offers);
    }

    /** This view with other nodes, in the view of a single job. */
    public ClusterView withHosts(List<Node> ready, List<Node> unstarted) {
        return new ClusterView(version, ready, draining, executors, unstarted, offers);
    }

    public ClusterView withOffers(List<NodeOffer> others) {
        return new ClusterView(version, nodes, draining, executors, starting, others);
    }

    /** This view with other executors. */
    public ClusterView with(List<Executor> others) {
        return new ClusterView(version, nodes, draining, others, starting, offers);
    }

    /** This view with one more executor. Costs a copy of the list, but no comparisons of all. */
    ClusterView with(Executor executor) {
        var more = new ArrayList<>(executors);
        more.add(-Collections.binarySearch(executors, executor, Comparator.comparing(Executor::process)) - 1, executor);
        return with(more);
    }

    ClusterView without(Executor executor) {
        var fewer = new ArrayList<>(executors);
        fewer.remove(Collections.binarySearch(executors, executor, Comparator.comparing(Executor::process)));
        return with(fewer);
    }

    /** This same object if the process is not one of the nodes. */
    ClusterView withoutNode(ProcessId dead) {
        if (!dead.isNode() || dead.isExecutor()) return this;
        List<Node> rest =
                nodes.stream().filter(node -> !node.process().equals(dead)).toList();
        if (rest.size() == nodes.size()) return this;
        return new ClusterView(
                version,
                rest,
                draining.stream().filter(one -> !one.node().equals(dead)).toList(),
                executors,
                starting,
                offers);
    }

    ClusterView at(long newer) {
        return new ClusterView(newer, nodes, draining, executors, starting, offers);
    }

    private static Node later(Node one, Node other) {
        return one.process().executor() > other.process().executor() ? one : other;
    }

    /** Whether the job has a later executor on the same node, which gets all new work. */
    public boolean isReplaced(ProcessId executor) {
        for (Executor one : executors)
            if (one.process().equals(executor) && !one.isForOneBundle())
                return executors.stream().anyMatch(one::isReplacedBy);
        return false;
    }

    /** Whether the process accepts no new work and ends as soon as nothing would be lost. */
    public boolean isLeaving(ProcessId process) {
        return draining(process).isPresent() || isReplaced(process);
    }

    /** All processes that accept connections: nodes, then executors. */
    public List<Node> processes() {
        if (executors.isEmpty()) return nodes;
        var all = new ArrayList<Node>(nodes);
        for (Executor executor : executors) all.add(executor.host());
        return all;
    }

    /** The name of the node with this process id, or of this executor's node. If the node is not in this view, the process id as text. */
    public String nameOf(ProcessId process) {
        for (Node node : nodes) if (node.process().equalsIgnoringIncarnation(process.node())) return node.name();
        return process.toString();
    }

    /**
     * A node, or an executor in the place of its node.
     *
     * @param name the node's name in messages; stable over restarts
     * @param host identity of the machine: processes with the same value may use the Unix socket
     * @param address {@code host:port} of the listener
     * @param unixSocket path of the Unix socket, or empty
     */
    public record Node(
            ProcessId process,
            String name,
            String host,
            String address,
            String unixSocket,
            Demand capacity,
            boolean control,
            long pid) {
        /** A copy with another process id. */
        public Node as(ProcessId other) {
            return new Node(other, name, host, address, unixSocket, capacity, control, pid);
        }

        /** An upper estimate of the encoded size. */
        long bytes() {
            long chars = (long) name.length() + host.length() + address.length() + unixSocket.length();
            for (Demand.Amount amount : capacity.amounts())
                chars += amount.resource().length() + 5;
            return 64 + 3 * chars;
        }

        /** Whether the node runs the tasks and actors of each job in a separate executor. */
        public boolean keepsJobsApart() {
            return ExecutorLabels.areOn(capacity);
        }
    }

    /**
     * A process of a node that runs the tasks and actors of one job.
     *
     * @param job the job's driver
     * @param host the process as the job's other processes see it: with its node's name and capacity, or with no capacity if it was started for one bundle of a group
     */
    public record Executor(ProcessId job, Node host) {
        public ProcessId process() {
            return host.process();
        }

        boolean isReplacedBy(Executor other) {
            return !other.isForOneBundle()
                    && other.job.equals(job)
                    && other.process().node().equals(process().node())
                    && other.process().executor() > process().executor();
        }

        /** Whether the executor was started for one bundle and has only its resources. */
        public boolean isForOneBundle() {
            return host.capacity().amounts().isEmpty();
        }
    }
}
