package io.mobula.api.spi.system;

import io.mobula.api.ActorContext;

/** Lets an actor with restarts choose the moment at which it leaves a draining node. Any thread may use it. */
public interface ActorMove {
    static ActorMove of(ActorContext actor) {
        return (ActorMove) actor;
    }

    /** Keeps the actor answering during drains. Call it in the actor's factory. */
    void postponeMove();

    /** Restarts the actor on another node, after its running calls. */
    void moveNow();
}
