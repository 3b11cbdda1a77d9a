package io.mobula.core.actor;

import io.mobula.api.ObjectId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Failure.CopyLost.Why;
import io.mobula.core.message.Outcome;

/** The answer to a call, as it is saved in a snapshot. */
public record SavedAnswer(CallKey call, ObjectId object, Outcome outcome) {
    /**
     * The answer in a form that is still valid after the actor restarts. Values in this process's store and values with
     * refs do not survive the process, so they are replaced by a failure.
     */
    public SavedAnswer lasting() {
        boolean lasts =
                !(outcome instanceof Outcome.Stored) && outcome.refsInside().isEmpty();
        return lasts ? this : lost(call, object);
    }

    /** An answer for a call that has run but whose result is lost. */
    public static SavedAnswer lost(CallKey call, ObjectId object) {
        var ref = new RefKey(object, call.caller(), call.number());
        return new SavedAnswer(call, object, new Outcome.Failed(new Failure.CopyLost(ref, call.caller(), Why.NO_TASK)));
    }
}
