package io.mobula.core.control;

import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.PublishedState.UpdateLimit;
import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Picks the deaths that a node must hear (CTL-22). This state belongs to the leader of the control log. The log does not say to which job a dead executor belonged, so a new leader tells all nodes of
 * the executors that died before its term.
 */
final class DeathSelector {
    private final UpdateLimit limit;

    /** The jobs of the executors among the recent deaths, by the number of the death. */
    private final TreeMap<Long, ProcessId> jobs = new TreeMap<>();

    private ControlState state;

    DeathSelector(ControlState state, UpdateLimit limit) {
        this.state = state;
        this.limit = limit;
    }

    /** Follows the log. */
    void applied(ControlState newer, ControlChange change) {
        for (Died died : change.died())
            state.executor(died.process()).ifPresent(executor -> jobs.put(died.index(), executor.job()));
        state = newer;
        jobs.headMap(deaths().earlier().last(), true).clear();
    }

    /** The next update, without jobs, for a node that follows these drivers and executors. */
    StateUpdate since(Progress known, Set<ProcessId> covered) {
        return state.published().forNodeSince(known, limit, List.copyOf(covered), died -> concerns(died, covered));
    }

    private boolean concerns(Died died, Set<ProcessId> covered) {
        ProcessId process = died.process();
        if (process.isNodeItself() || covered.contains(process)) return true;
        if (!process.isExecutor()) return false;
        ProcessId job = jobs.get(died.index());
        return job == null || covered.contains(job);
    }

    /** Says of each process that it is followed from now on, and whether it is dead, in parts. An id that the log has never given gets no answer. */
    List<DeathSelection> answers(Collection<ProcessId> processes) {
        var parts = new ArrayList<DeathSelection>();
        var followed = new ArrayList<ProcessId>();
        var late = new ArrayList<Died>();
        long bytes = 0;
        for (ProcessId process : processes) {
            boolean alive = state.status(process) == ControlState.ProcessStatus.ALIVE;
            Optional<Died> death = alive ? Optional.empty() : deaths().find(process);
            if (alive || death.isPresent()) followed.add(process);
            death.ifPresent(late::add);
            bytes += death.map(Died::bytes).orElse(0L);
            if (bytes <= limit.bytes()) continue;
            parts.add(DeathSelection.NONE.withAnswers(followed, late));
            followed.clear();
            late.clear();
            bytes = 0;
        }
        if (!followed.isEmpty()) parts.add(DeathSelection.NONE.withAnswers(followed, late));
        return parts;
    }

    private DeathList deaths() {
        return state.published().deaths();
    }
}
