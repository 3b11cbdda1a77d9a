package io.mobula.core.actor;

import io.mobula.core.directory.ActorRecord;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.DeadProcesses;
import io.mobula.core.id.ProcessId;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.RepeatState;
import io.mobula.core.owner.Shape;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Sends this process's calls to actors: in their order, to the process that the directory names, and again after a restart. {@link io.mobula.core.owner.OwnerTasks} keeps each call as a task.
 *
 * <p>Confined: one thread at a time. Never blocks.
 */
public final class ActorCalls {
    /** Maximum number of dead actors to remember without open calls. A later call to a forgotten one asks the directory. */
    private static final int REMEMBERED_DEAD = 10_000;

    /** With more actors than these starting, a host probably hears of a new one later than its callers do. */
    static final int FEW_STARTING = 64;

    private final Map<ActorId, CalledActor> actors = new HashMap<>();
    private final LinkedHashMap<ActorId, CalledActor> ended = new LinkedHashMap<>();
    private final DeadProcesses dead = new DeadProcesses();
    private final CallEffects out;

    /** The actors that have a host, which has not reported their start yet. */
    private final Set<ActorId> starting = new HashSet<>();

    public ActorCalls(CallEffects out) {
        this.out = out;
    }

    public void handle(CallEvent event) {
        switch (event) {
            case CallEvent.Learned(ActorRecord record) -> learn(actor(record.id()), record);
            case CallEvent.Routed(ActorId route, long hop, ActorRecord record) -> {
                CalledActor actor = actor(route);
                if (actor.goOn(hop)) learn(actor, record);
            }
            case CallEvent.Forgotten(ActorId id) -> {
                CalledActor actor = actor(id);
                actor.forget();
                starting.remove(id);
                settle(actor);
            }
            case CallEvent.Queued(OwnedTask task, RepeatState repeat) -> {
                CalledActor actor = actor(lane(task).actor());
                lane(actor, task).queued(task, repeat);
                settle(actor);
            }
            case CallEvent.Withdrawn(OwnedTask task) -> {
                CalledActor actor = actor(lane(task).actor());
                lane(actor, task).withdrawn(task);
                settle(actor);
            }
            case CallEvent.Answered(OwnedTask task) -> {
                CalledActor actor = actor(lane(task).actor());
                lane(actor, task).answered(task);
                actor.answered();
                settle(actor);
            }
            case CallEvent.Bounced(OwnedTask task) -> {
                CalledActor actor = actor(lane(task).actor());
                if (!actor.bounced(lane(actor, task))) return;
                if (isAmongManyStarting(actor)) out.recheckAfterStart(actor.id);
                else out.recheckLater(actor.id, actor.bounces());
            }
            case CallEvent.LifeEnded(OwnedTask task) -> {
                CalledActor actor = actor(lane(task).actor());
                lane(actor, task).lastBinding().ifPresent(actor::lifeEnded);
            }
            case CallEvent.ProcessDied(ProcessId process) -> dead.add(process);
            case CallEvent.EarlierDeaths(var processes) -> dead.startWith(processes);
            case CallEvent.RecheckDue(ActorId id) -> {
                CalledActor actor = actors.get(id);
                if (actor == null) return;
                actor.recheck();
                settle(actor);
            }
        }
    }

    private void learn(CalledActor actor, ActorRecord record) {
        if (!actor.learn(record)) return;
        if (!(record.state() instanceof ActorRecord.Placed)) starting.remove(actor.id);
        else if (starting.add(actor.id) && isAmongManyStarting(actor)) actor.awaitStart(out);
        settle(actor);
    }

    private boolean isAmongManyStarting(CalledActor actor) {
        return starting.size() > FEW_STARTING && starting.contains(actor.id);
    }

    private static Shape.ActorLane lane(OwnedTask task) {
        return (Shape.ActorLane) task.options.shape().target();
    }

    private static CallLane lane(CalledActor actor, OwnedTask task) {
        return actor.lane(task.options.shape(), lane(task).lane());
    }

    private CalledActor actor(ActorId id) {
        CalledActor actor = actors.get(id);
        if (actor != null) return actor;
        actor = ended.remove(id);
        if (actor == null) actor = new CalledActor(id);
        actors.put(id, actor);
        return actor;
    }

    private void settle(CalledActor actor) {
        actor.settle(dead::contains, out);
        if (!actor.isOver() || !actor.isIdle()) return;
        actors.remove(actor.id);
        ended.put(actor.id, actor);
        if (ended.size() > REMEMBERED_DEAD) ended.pollFirstEntry();
    }

    /** Number of calls that wait to be sent. */
    public int waiting() {
        int count = 0;
        for (CalledActor actor : actors.values()) for (CallLane lane : actor.lanes) count += lane.waiting();
        return count;
    }
}
