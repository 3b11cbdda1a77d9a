package io.mobula.node;

import io.mobula.core.control.ControlEvent;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.DeadProcesses;
import io.mobula.core.id.ProcessId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Detects the end of a job: its driver is dead and none of its detached actors lives. The node keeps the job's code until then.
 *
 * <p>In a batch of control events, deaths come before directory changes, even before older ones. So a job may be reported as over while one of its actors lives.
 * So is a job that the node does not follow (CTL-20), until work of it arrives here. The listener is then told that the job goes on, and later that it is over again.
 *
 * <p>Confined to the thread of control events.
 */
final class JobEndTracker {
    /** Receives changes of jobs whose drivers are dead. */
    interface Listener {
        void endJob(ProcessId job);

        /** Reverts an earlier call of {@link #endJob}. */
        void resumeJob(ProcessId job);
    }

    private final Listener listener;
    private final DeadProcesses deadDrivers = new DeadProcesses();

    /** The job of each living detached actor. */
    private final Map<ActorId, ProcessId> detached = new HashMap<>();

    JobEndTracker(Listener listener) {
        this.listener = listener;
    }

    void heard(ControlEvent event) {
        switch (event) {
            case ControlEvent.EarlierDeaths earlier -> {
                // The end of a job's last actor may come after the event that forgets its driver.
                List<ProcessId> lingering =
                        detached.values().stream().filter(deadDrivers::contains).toList();
                deadDrivers.startWith(earlier.processes().withAll(lingering));
            }
            case ControlEvent.Died died -> {
                if (died.process().isNode()) return;
                deadDrivers.add(died.process());
                if (!detached.containsValue(died.process())) listener.endJob(died.process());
            }
            case ControlEvent.Directed(DirectoryChange change) ->
                change.actors().forEach(this::heard);
            case ControlEvent.Viewed _, ControlEvent.HeardUpTo _, ControlEvent.Settled _ -> {}
        }
    }

    private void heard(ActorRecord actor) {
        if (!actor.spec().detached()) return;
        ProcessId job = actor.spec().job();
        if (!actor.isDead()) {
            boolean first = !detached.containsValue(job);
            detached.put(actor.id(), job);
            if (first && deadDrivers.contains(job)) listener.resumeJob(job);
        } else if (detached.remove(actor.id()) != null && deadDrivers.contains(job) && !detached.containsValue(job)) {
            listener.endJob(job);
        }
    }
}
