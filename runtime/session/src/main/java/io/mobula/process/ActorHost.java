package io.mobula.process;

import io.mobula.core.host.HostedActor;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;

/**
 * Creates and drops the objects of the actors that live in this process. The core calls these methods with its state
 * locked, so implementations start the work and return.
 */
public interface ActorHost {
    /** For a process that hosts no actors. */
    ActorHost NONE = new ActorHost() {
        @Override
        public void make(HostedActor actor) {
            throw new IllegalStateException(actor + " was placed on a process that hosts no actors");
        }

        @Override
        public void begins(HostedTask call) {}

        @Override
        public void actorDied(ActorId actor) {}

        @Override
        public void callerDied(ProcessId process) {}

        @Override
        public void diedEarlier(ProcessSet processes) {}

        @Override
        public void drop(HostedActor actor) {}

        @Override
        public void awaitDropped() {}
    };

    /** Creates the actor's object and then tells the core. */
    void make(HostedActor actor);

    /** Called before a call runs, in the order in which the calls of a concurrency group begin. */
    void begins(HostedTask call);

    /**
     * Called when an actor is dead, on any process. A factory that still runs for it is interrupted, and its snapshots
     * are no longer awaited.
     */
    void actorDied(ActorId actor);

    /** Called when a process has died and therefore makes no more calls. */
    void callerDied(ProcessId process);

    /** Replaces the processes that are known to be dead. */
    void diedEarlier(ProcessSet processes);

    /** Releases the actor's object after the last call of this life has ended. */
    void drop(HostedActor actor);

    /** Waits a short time until all objects are released and closed. */
    void awaitDropped();
}
