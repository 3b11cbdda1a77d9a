package io.mobula.core.directory;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.WaitReason;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The executors that actors and groups wait for.
 *
 * <p>A node starts an executor only for a job that has work for it. If such a node is the best place for an actor or
 * group, the reason for waiting names the node, and the node reads it there. After a time limit, other nodes are used.
 * The times belong to the leader of the control log and are lost with it. Confined.
 */
public final class AwaitedHosts {

    /** The reason of an actor whose own process starts. */
    static final WaitReason OWN_PROCESS = new WaitReason(WaitReason.Kind.OWN_PROCESS, "its process is starting");

    /** How long an overdue executor is remembered, as a multiple of the time limit. Its job may have ended. */
    private static final int REMEMBERED_LIMITS = 40;

    private record Executor(ProcessId job, ProcessId node) {}

    private final long limitNanos;
    private final Map<Executor, Long> sinceNanos = new HashMap<>();
    private long nowNanos;

    /** @param limitNanos maximum time to wait for an executor if another node would do */
    public AwaitedHosts(long limitNanos) {
        this.limitNanos = limitNanos;
    }

    /** Sets the time for the next pass of decisions, and forgets executors that have started or never will. */
    public AwaitedHosts at(long timeNanos, ClusterInfo cluster) {
        nowNanos = timeNanos;
        sinceNanos
                .keySet()
                .removeIf(one -> cluster.node(one.node()).isEmpty()
                        || cluster.host(one.node(), one.job()).isPresent());
        sinceNanos.values().removeIf(since -> timeNanos - since >= REMEMBERED_LIMITS * limitNanos);
        return this;
    }

    /** Whether the node was asked for this executor so long ago that it is no longer worth waiting for. */
    boolean isOverdue(ProcessId job, ProcessId node) {
        Long since = sinceNanos.get(new Executor(job, node));
        return since != null && nowNanos - since >= limitNanos;
    }

    /** Notes that the job waits for executors on these nodes. Returns the reason for waiting that makes them start. */
    WaitReason await(ProcessId job, Collection<ProcessId> nodes) {
        for (ProcessId node : nodes) sinceNanos.putIfAbsent(new Executor(job, node), nowNanos);
        List<ProcessId> sorted = nodes.stream().distinct().sorted().toList();
        String names = sorted.stream().map(ProcessId::toString).collect(Collectors.joining(", "));
        return new WaitReason(WaitReason.Kind.EXECUTORS, "its job's executors are being started on " + names, sorted);
    }

    /** The jobs whose actors or groups, according to this change, wait for an executor on the node. */
    public static List<ProcessId> jobsWaitingFor(ProcessId node, DirectoryChange change) {
        Stream<ProcessId> ofActors = change.actors().stream()
                .filter(actor -> actor.state() instanceof ActorRecord.Waiting(WaitReason reason)
                        && reason.nodes().contains(node))
                .map(actor -> actor.spec().job());
        Stream<ProcessId> ofGroups = change.groups().stream()
                .filter(group -> group.state() instanceof GroupRecord.Waiting(WaitReason reason)
                        && reason.nodes().contains(node))
                .map(group -> group.spec().job());
        return Stream.concat(ofActors, ofGroups).distinct().toList();
    }
}
