package io.mobula.core.control;

import io.mobula.core.id.ProcessId;
import java.util.Optional;
import org.pcollections.TreePSet;

/**
 * The drivers and executors that a process follows, beside the executors in its view (CTL-22).
 *
 * @param processes living drivers and executors
 * @param allDeaths at a node whose own list has gaps, while something there needs all deaths
 */
public record Following(TreePSet<ProcessId> processes, Optional<DeathList> allDeaths) {
    public static final Following NOBODY = new Following(TreePSet.empty(), Optional.empty());

    Following with(ProcessId process) {
        return processes.contains(process) ? this : new Following(processes.plus(process), allDeaths);
    }

    Following without(ProcessId process) {
        return processes.contains(process) ? new Following(processes.minus(process), allDeaths) : this;
    }

    Following with(Optional<DeathList> all) {
        return new Following(processes, all);
    }
}
