package io.mobula.session;

import io.mobula.api.error.ActorQueueFullException;
import io.mobula.api.error.ErrorCode;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.id.ProcessId;
import io.mobula.process.Cell;
import io.mobula.process.OutgoingCalls;
import io.mobula.session.error.ActorNames;

/**
 * One call's place in this process's queue of open calls to an actor. Keeps the actor alive until the call has ended.
 */
record CallTicket(ActorSpec spec, OutgoingCalls calls, OutgoingCalls.Group lane, ActorHold actorHold) {
    /**
     * Adds the call to the queue. Throws {@link ActorQueueFullException} if the queue is full, and changes nothing
     * then.
     */
    void enter(Cell call) {
        int limit = spec.policy().maxPendingCalls();
        if (!calls.enter(limit)) {
            throw new ActorQueueFullException(
                    ErrorCode.ACTOR_QUEUE_FULL,
                    call.name() + " was not sent: " + limit + " calls from this process to " + ActorNames.full(spec)
                            + " are still open. Wait for some of them, or raise maxPendingCalls",
                    null);
        }
        if (hasGroups()) calls.opened(call);
        if (!spec.detached()) actorHold.addUse();
        call.onEnd(_ -> {
            calls.leave();
            if (hasGroups()) calls.ended(call);
            if (!spec.detached()) actorHold.endUse();
        });
    }

    boolean mayOutlive(ProcessId job) {
        return spec.detached() || !spec.job().equals(job);
    }

    private boolean hasGroups() {
        return spec.lanes().size() > 1;
    }

    long nextTurn() {
        return lane.nextTurn();
    }
}
