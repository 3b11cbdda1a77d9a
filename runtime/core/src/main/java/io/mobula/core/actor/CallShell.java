package io.mobula.core.actor;

import io.mobula.core.id.ActorId;

/** Orders from {@link ActorCalls} that go straight out of the core: to the directory. */
public interface CallShell {
    /** Asks the directory about an actor that has waiting calls but is unknown here. Reports {@link CallEvent.Learned} or {@link CallEvent.Forgotten}. */
    void lookUp(ActorId actor);
}
