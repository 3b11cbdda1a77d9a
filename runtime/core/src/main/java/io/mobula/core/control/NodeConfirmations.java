package io.mobula.core.control;

import io.mobula.core.id.ProcessId;
import java.util.Map;

/**
 * The confirmations that a node sends with its heartbeats: its own, and those of its drivers and executors (REF-7). Also decides when a heartbeat is sent early. For one death that happens at most
 * once, when the last of these processes has confirmed it.
 */
public final class NodeConfirmations {
    private final ConfirmationCounts processes = new ConfirmationCounts();
    private DeathList deaths = DeathList.EMPTY;

    /** Whether the leader waits for the confirmation of the last death. */
    private boolean awaited;

    /** Whether the leader should hear of a new or a leaving process. */
    private boolean changed;

    /** Starts to report for a process. Returns false if the node already does, or if the process is dead. */
    public boolean add(ProcessId process) {
        return !processes.each().containsKey(process) && !deaths.contains(process) && processes.add(process, 0);
    }

    /** Records a confirmation. A number beyond the last death comes from a process that is leaving (REF-8); the leader needs it before that process's death. */
    public void confirmed(ProcessId process, long index) {
        if (processes.each().containsKey(process)) changed |= processes.raise(process, index) && index > deaths.last();
        else if (!deaths.contains(process)) changed |= processes.add(process, index);
    }

    public void remove(ProcessId process) {
        processes.remove(process);
    }

    /**
     * Takes note of the deaths in an update.
     *
     * @param prompt see {@link NodeUpdates.Delivery}
     */
    public void learned(PublishedState known, boolean prompt) {
        for (ControlEvent.Died died : known.deaths().after(deaths.last())) processes.remove(died.process());
        for (ControlEvent.Died died : known.deaths().lateAfter(deaths)) processes.remove(died.process());
        awaited |= prompt && known.deaths().last() > deaths.last();
        deaths = known.deaths();
    }

    /** Whether a heartbeat should be sent now. */
    public boolean isDue() {
        return changed || (awaited && isComplete());
    }

    /** The confirmations for a heartbeat that is being sent. */
    public Map<ProcessId, Long> report() {
        changed = false;
        awaited &= !isComplete();
        return processes.each();
    }

    private boolean isComplete() {
        return processes.byAll(deaths.last()) == deaths.last();
    }
}
