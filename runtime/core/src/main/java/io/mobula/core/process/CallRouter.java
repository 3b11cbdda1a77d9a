package io.mobula.core.process;

import io.mobula.core.actor.CallEffects;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Failure;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.TaskEvent;

/**
 * Routes the effects of {@link io.mobula.core.actor.ActorCalls} to other parts of the core, to other processes, and to
 * {@link ProcessEffects}.
 */
final class CallRouter extends Router implements CallEffects {
    private static final long FIRST_PAUSE_NANOS = 2_000_000;
    private static final long START_PAUSE_NANOS = 1_000_000_000;
    private static final int MOST_DOUBLINGS = 6;

    CallRouter(ProcessCore core, ProcessEffects effects) {
        super(core, effects);
    }

    @Override
    public void assign(OwnedTask task, ProcessId host) {
        core.tasks.of(task.number).accept(new TaskEvent.Assigned(task, host));
    }

    @Override
    public void giveUp(OwnedTask task, Failure failure) {
        core.tasks.of(task.number).accept(new TaskEvent.GivenUp(task.number, failure));
    }

    @Override
    public void recheckAfterStart(ActorId actor) {
        effects.recheckLater(actor, START_PAUSE_NANOS);
    }

    @Override
    public void recheckLater(ActorId actor, int bounces) {
        effects.recheckLater(actor, FIRST_PAUSE_NANOS << Math.min(bounces - 1, MOST_DOUBLINGS));
    }
}
