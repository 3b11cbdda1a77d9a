package io.mobula.session.host;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorHandle;
import io.mobula.api.spi.system.ActorMove;
import io.mobula.core.host.HostEvent;
import io.mobula.session.ActorHold;
import io.mobula.session.ActorRef;
import io.mobula.session.CallSettings;
import io.mobula.session.JobRuntime;
import io.mobula.session.MobulaSession;
import io.mobula.session.RunningTask;
import java.util.Map;

/** The {@link ActorContext} of the actor whose call or factory runs on this thread. */
record RunningActorContext(RunningTask running, ActorInstance actor) implements ActorContext, ActorMove {
    @Override
    public <A> ActorHandle<A> self(Class<A> type) {
        actor.checkIsA(type);
        MobulaSession session = running.session();
        ActorHold actorHold =
                ActorHold.of(actor.spec(), session.runtime().process().refs());
        return new ActorRef<>(session, actor.spec(), CallSettings.DEFAULT, actorHold);
    }

    @Override
    public String id() {
        return actor.spec().id().toString();
    }

    @Override
    public int restarts() {
        return actor.hosted().epoch - 1;
    }

    @Override
    public boolean isProcessEnding() {
        JobRuntime runtime = running.runtime();
        return runtime.view().isLeaving(runtime.self()) || runtime.process().isDraining();
    }

    @Override
    public <V> Map<String, V> savedMap(String name) {
        return actor.savedMap(name, running);
    }

    @Override
    public void exit() {
        if (running.isMaking())
            throw new IllegalStateException("An actor cannot exit while its factory runs: throw an exception instead");
        running.runtime().process().core().host().accept(new HostEvent.ActorExits(actor.hosted()));
    }

    @Override
    public void postponeMove() {
        actor.hosted().leaveDrainsToActor();
    }

    @Override
    public void moveNow() {
        running.runtime().process().core().host().accept(new HostEvent.ActorMoves(actor.hosted()));
    }
}
