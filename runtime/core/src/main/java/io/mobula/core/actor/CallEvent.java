package io.mobula.core.actor;

import io.mobula.core.directory.ActorRecord;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.RepeatState;

/** An event for the calls of this process. */
public sealed interface CallEvent {
    /** The directory has sent the state of an actor. Older states than the known one are ignored. */
    record Learned(ActorRecord actor) implements CallEvent {}

    /**
     * The calls to a route now go to this actor (CALL-8). Earlier hops and older states than the known one are ignored.
     *
     * @param hop grows with each successor. Versions cannot tell, because an actor may change after its successor has started
     */
    record Routed(ActorId route, long hop, ActorRecord actor) implements CallEvent {}

    /** The directory does not know the actor, or has deleted its record. */
    record Forgotten(ActorId actor) implements CallEvent {}

    /** The call is ready to be sent, or has returned without an answer. */
    record Queued(OwnedTask task, RepeatState repeat) implements CallEvent {}

    /** The call ended before it was queued. */
    record Withdrawn(OwnedTask task) implements CallEvent {}

    /** The call will not be sent again: its host has answered it, or it had already ended for the user. */
    record Answered(OwnedTask task) implements CallEvent {}

    /** The actor is not where the directory said. Comes before the returned call is queued again. */
    record Bounced(OwnedTask task) implements CallEvent {}

    /** The life that ran the call has ended, but its host lives. Comes before the call is queued again. */
    record LifeEnded(OwnedTask task) implements CallEvent {}

    record ProcessDied(ProcessId process) implements CallEvent {}

    /** Replaces the processes that are known to be dead. */
    record EarlierDeaths(ProcessSet processes) implements CallEvent {}

    /** The pause from {@link CallEffects#recheckLater} is over. */
    record RecheckDue(ActorId actor) implements CallEvent {}
}
