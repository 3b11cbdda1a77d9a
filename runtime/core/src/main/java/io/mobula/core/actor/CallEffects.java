package io.mobula.core.actor;

import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Failure;
import io.mobula.core.message.MessageSender;
import io.mobula.core.owner.OwnedTask;

/** Orders from {@link ActorCalls} to the process around it. */
public interface CallEffects extends MessageSender {
    /** Takes the orders that concern no other part of the core. */
    CallShell shell();

    void assign(OwnedTask task, ProcessId host);

    void giveUp(OwnedTask task, Failure failure);

    /** Reports {@link CallEvent.RecheckDue} after a pause. The pause grows with {@code bounces}, the number of refusals in a row, starting at 1. */
    void recheckLater(ActorId actor, int bounces);

    /** Sends {@link CallEvent.RecheckDue} after a pause in which a host usually hears of a new actor, also a busy one. */
    void recheckAfterStart(ActorId actor);
}
