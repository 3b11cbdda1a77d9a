package io.mobula.core.control;

import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.DirectoryView;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.WaitReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides which jobs a node is told of, beside those that it asks for (CTL-20). This state belongs to the leader of the control log, and a new leader derives it from the log.
 *
 * <p>Cost: a change costs the same however many jobs it does not concern.
 */
final class JobAudience {
    private final int mostCommonJobs;

    /** The node that last reported each living driver. */
    private final Map<ProcessId, ProcessId> homes = new HashMap<>();

    /** For each node, the jobs that have had something to do with it. */
    private final Map<ProcessId, Set<ProcessId>> involved = new HashMap<>();

    private ControlState state;

    /** @param mostCommonJobs all nodes are told of all jobs while there are no more than these */
    JobAudience(ControlState state, int mostCommonJobs) {
        this.state = state;
        this.mostCommonJobs = mostCommonJobs;
        var ignored = new Concerned();
        for (ClusterView.Executor executor : state.executors()) involve(executor, ignored);
        involve(DirectoryView.EMPTY, ignored);
    }

    /**
     * The parts of the cluster that a change of the log concerns.
     *
     * @param nodes those that wait for it: the nodes of executors, actors and groups that changed, and the homes of their jobs and of dead drivers
     * @param jobs those that have changed, or may be over now
     */
    record Concerned(Set<ProcessId> nodes, Set<ProcessId> jobs) {
        Concerned() {
            this(new TreeSet<>(), new TreeSet<>());
        }
    }

    /** Follows the log. */
    Concerned applied(ControlState newer, ControlChange change) {
        ControlState older = state;
        state = newer;
        var concerned = new Concerned();
        for (ProcessId born : change.born()) {
            newer.job(born).ifPresent(job -> reported(job.home(), born));
            newer.executor(born).ifPresent(executor -> involve(executor, concerned));
        }
        involve(older.published().directory(), concerned);
        for (ControlEvent.Died died : change.died()) {
            ProcessId dead = died.process();
            concerned.nodes().add(nodeOf(dead));
            if (!dead.isNode()) concerned.jobs().add(dead);
            older.executor(dead).ifPresent(executor -> involve(executor.job(), List.of(), concerned));
            homes.remove(dead);
            involved.remove(dead);
        }
        return concerned;
    }

    /** Notes that a node reports for a process. If that is a driver, the node is its home. */
    void reported(ProcessId node, ProcessId process) {
        if (process.isNode() || node.equals(homes.get(process)) || !state.jobs().containsKey(process)) return;
        homes.put(process, node);
        involve(node, process);
    }

    /** The node that last reported a living driver. */
    Optional<ProcessId> homeOf(ProcessId driver) {
        return Optional.ofNullable(state.jobs().get(driver)).map(job -> homes.getOrDefault(driver, job.home()));
    }

    /** Whether all nodes are told of all jobs. */
    boolean isEverybody() {
        return state.jobs().size() + state.lingering().size() <= mostCommonJobs;
    }

    /** The jobs that the node must be told of. */
    Set<ProcessId> jobsOf(ProcessId node) {
        var jobs = new LinkedHashSet<>(involved.getOrDefault(node, Set.of()));
        if (isEverybody()) {
            jobs.addAll(state.directory().detached().keySet());
            jobs.addAll(state.jobs().keySet());
            jobs.addAll(state.published().jobs().executors().byJob().keySet());
        }
        return jobs;
    }

    /** Whether {@link #jobsOf} the node has this job, or had it before its end. */
    boolean isFor(ProcessId node, ProcessId job) {
        return isEverybody() || involved.getOrDefault(node, Set.of()).contains(job);
    }

    /** Whether nothing of the job lives, so that it will never change again. */
    boolean isOver(ProcessId job) {
        return state.status(job) == ControlState.ProcessStatus.DEAD
                && state.job(job).isEmpty()
                && !state.published().jobs().executors().byJob().containsKey(job);
    }

    /** Forgets a job that is over. If the node misses its last change, it asks for it. */
    void forget(ProcessId node, ProcessId job) {
        Set<ProcessId> jobs = involved.get(node);
        if (jobs != null) jobs.remove(job);
    }

    private void involve(ClusterView.Executor executor, Concerned concerned) {
        involve(executor.job(), List.of(executor.process()), concerned);
    }

    /** Involves the nodes of the actors and groups that have changed after this directory. */
    private void involve(DirectoryView before, Concerned concerned) {
        DirectoryChange change = state.published()
                .directory()
                .since(before.version(), Long.MAX_VALUE)
                .orElse(DirectoryChange.none(0));
        for (ActorRecord actor : change.actors()) {
            var processes = new ArrayList<>(places(actor));
            before.actor(actor.id()).ifPresent(earlier -> processes.addAll(places(earlier)));
            involve(actor.spec().job(), processes, concerned);
        }
        for (GroupRecord group : change.groups()) {
            var processes = new ArrayList<>(places(group));
            before.group(group.id()).ifPresent(earlier -> processes.addAll(places(earlier)));
            involve(group.spec().job(), processes, concerned);
        }
    }

    private void involve(ProcessId job, List<ProcessId> processes, Concerned concerned) {
        concerned.jobs().add(job);
        concerned.nodes().add(nodeOf(job));
        for (ProcessId process : processes) {
            concerned.nodes().add(nodeOf(process));
            involve(nodeOf(process), job);
        }
    }

    private void involve(ProcessId node, ProcessId job) {
        if (state.members().containsKey(node))
            involved.computeIfAbsent(node, _ -> new LinkedHashSet<>()).add(job);
    }

    private ProcessId nodeOf(ProcessId process) {
        return homes.getOrDefault(process, process.node());
    }

    /** The owner of a living actor, and its host or the nodes that it waits for. */
    private static List<ProcessId> places(ActorRecord actor) {
        ProcessId owner = actor.spec().owner();
        return switch (actor.state()) {
            case ActorRecord.Waiting(WaitReason reason) -> with(owner, reason.nodes());
            case ActorRecord.Placed(ProcessId at) -> List.of(owner, at);
            case ActorRecord.Alive(ProcessId at) -> List.of(owner, at);
            case ActorRecord.Dead _ -> List.of();
        };
    }

    private static List<ProcessId> places(GroupRecord group) {
        ProcessId owner = group.spec().owner();
        return switch (group.state()) {
            case GroupRecord.Waiting(WaitReason reason) -> with(owner, reason.nodes());
            case GroupRecord.Placed(List<ProcessId> hosts) -> with(owner, hosts);
            case GroupRecord.Ready(List<ProcessId> hosts) -> with(owner, hosts);
            case GroupRecord.Removed _ -> List.of();
        };
    }

    private static List<ProcessId> with(ProcessId first, List<ProcessId> others) {
        return Stream.concat(Stream.of(first), others.stream()).toList();
    }
}
