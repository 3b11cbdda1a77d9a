package io.mobula.sim;

import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A simulated actor between two restarts, which checks the order in which its calls start. */
final class SimActorInstance {
    private record CallerLane(ProcessId caller, int shape) implements Comparable<CallerLane> {
        @Override
        public int compareTo(CallerLane other) {
            int first = caller.compareTo(other.caller);
            return first != 0 ? first : Integer.compare(shape, other.shape);
        }
    }

    private final Map<CallerLane, Long> lastTurns = new TreeMap<>();
    /** The calls that have started in this life. */
    private final List<HostedTask> calls = new ArrayList<>();
    /** The actor's state; null if the actor is not restorable. */
    final @Nullable SimRestorable restorable;

    boolean made;
    boolean dropped;

    SimActorInstance(@Nullable SimRestorable restorable) {
        this.restorable = restorable;
    }

    /** The state of the called actor; null unless this is a call to a restorable actor. */
    static @Nullable SimRestorable restorable(HostedTask call) {
        return call.actor != null && call.actor.shell instanceof SimActorInstance instance ? instance.restorable : null;
    }

    /** Checks that a caller's calls in one lane start in the order in which it made them (CALL-2, CALL-7). */
    void started(HostedTask task, long turn) {
        if (!made || dropped)
            throw new IllegalStateException("CALL-1: " + task + " starts in an actor that is not there");
        calls.add(task);
        Long last = lastTurns.put(new CallerLane(task.owner, task.push.shape()), turn);
        if (last != null && last >= turn)
            throw new IllegalStateException("CALL-7: " + task + " is turn " + turn + " and starts after turn " + last);
    }

    boolean hasStarted(SimResult call) {
        return calls.stream().anyMatch(task -> task.owner.equals(call.owner()) && task.push.task() == call.ref.run());
    }

    void handBackCalls() {
        for (HostedTask call : calls) if (call.run instanceof SimBody body) body.handBack();
    }
}
