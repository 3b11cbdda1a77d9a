package io.mobula.sim;

import io.mobula.core.actor.CallEvent;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.DirectoryReply.Creation;
import io.mobula.core.directory.DirectoryReply.Found;
import io.mobula.core.directory.DirectoryRequest.FetchCreation;
import io.mobula.core.directory.DirectoryRequest.LookUpActor;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedActor;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.DeadProcesses;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Opaque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Creates, restores and drops the actors of one simulated process, and looks up the actors that it calls. */
final class SimProcessActors {
    /** The time for which an ended actor still uses its GPUs. */
    private static final long CLOSE_NANOS = 20_000_000;

    /** Number of lookups before an actor counts as unknown. It may be called while it is still being created. */
    private static final int LOOK_UPS = 20;

    /** The restorable actors that live in this process. */
    private final List<SimRestorable> restorables = new ArrayList<>();

    final SimRouteCaller route;

    private final SimProcess process;
    private final SimWorld world;
    private final SplittableRandom random;
    private final DeadProcesses dead;

    SimProcessActors(SimProcess process, SimWorld world, SplittableRandom random, DeadProcesses dead) {
        this.process = process;
        this.world = world;
        this.random = random;
        this.dead = dead;
        this.route = new SimRouteCaller(process, world, random.split());
    }

    void makeActor(HostedActor actor) {
        SimRestorable restorable = SimActors.isRestorable(actor.spec)
                ? new SimRestorable(process, world.snapshots(), actor, random.split())
                : null;
        var instance = new SimActorInstance(restorable);
        actor.shell = instance;
        world.checks().gpus.began(process.self(), actor, actor.spec.demand(), actor.gpuNumbers());
        process.later(random.nextLong(100_000, 5_000_000), actor + " is made", () -> {
            if (world.control().ask(new FetchCreation(actor.spec.id(), actor.epoch)) instanceof Creation creation
                    && (SimRoute.leadsTo(actor) || random.nextInt(30) > 0)) {
                if (restorable != null) {
                    restorable.restore(creation);
                    restorable.callersDied(this::isDead);
                    restorables.add(restorable);
                }
                instance.made = true;
                process.core().host().accept(new HostEvent.ActorMade(actor));
                if (SimRoute.leadsTo(actor)) world.route().watch(process, actor, instance);
            } else {
                process.core()
                        .host()
                        .accept(new HostEvent.ActorFailed(actor, ActorEnd.CREATION_FAILED, "simulated", Opaque.EMPTY));
            }
        });
    }

    void dropActor(HostedActor actor) {
        if (!(actor.shell instanceof SimActorInstance instance)) return;
        instance.dropped = true;
        if (instance.restorable != null) restorables.remove(instance.restorable);
        if (actor.gpuUnits() == 0) return;
        process.later(CLOSE_NANOS, actor + " is closed", () -> {
            world.checks().gpus.ended(actor);
            process.core().host().accept(new HostEvent.ActorDropped(actor));
        });
    }

    void lookUp(ActorId actor) {
        if (actor.equals(SimRoute.ID)) throw new IllegalStateException("CALL-8: the directory is asked for a route");
        lookUp(actor, LOOK_UPS);
    }

    private void lookUp(ActorId actor, int times) {
        process.later(random.nextLong(100_000, 50_000_000), "looks up " + actor, () -> {
            if (world.control().ask(new LookUpActor(actor)) instanceof Found found) {
                if (!found.actor().isDead())
                    world.control().follow(process.self(), found.actor().spec().job());
                process.core().learned(found.actor());
            } else if (times > 1) {
                lookUp(actor, times - 1);
            } else {
                process.core().calls().accept(new CallEvent.Forgotten(actor));
            }
        });
    }

    private boolean isDead(ProcessId caller) {
        if (dead.contains(caller)) return true;
        process.follow(caller);
        return false;
    }

    void callerDied(ProcessId caller) {
        restorables.forEach(actor -> actor.callersDied(caller::equals));
    }

    void directoryChanged(DirectoryChange change) {
        change.actors().forEach(route::changed);
        List.copyOf(restorables).stream()
                .filter(instance -> change.actors().stream().anyMatch(instance::endsWith))
                .forEach(SimRestorable::over);
    }

    void processDied() {
        restorables.forEach(SimRestorable::dies);
    }

    void validate() {
        restorables.forEach(SimRestorable::validate);
    }
}
