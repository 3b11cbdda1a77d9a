package io.mobula.sim;

import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedActor;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Opaque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** The actors to which a route leads (CALL-8). Like shards of keys, they move, give up lives, and are replaced. */
final class SimRoute {
    /** The id under which callers know the route. */
    static final ActorId ID = new ActorId(-1, 0);

    static final int MAX_RETRIES = 2;

    private static final String TYPE = "sim.Shard";

    private final SimWorld world;
    private final SplittableRandom random;
    private final List<ActorId> all = new ArrayList<>();
    private final TreeSet<ActorId> replaced = new TreeSet<>();
    private Optional<ActorId> present = Optional.empty();

    SimRoute(SimWorld world, SplittableRandom random) {
        this.world = world;
        this.random = random;
    }

    static boolean leadsTo(HostedActor actor) {
        return actor.spec.type().equals(TYPE);
    }

    Optional<ActorId> present() {
        return present;
    }

    /** Starts an actor of this driver's job, which replaces the present one a little later. */
    void define(ProcessId driver) {
        var id = new ActorId(-1, all.size() + 1);
        var policy = new ActorSpec.Policy(-1, MAX_RETRIES, Integer.MAX_VALUE, true, 0);
        var spec = new ActorSpec(
                id,
                driver,
                driver,
                Optional.empty(),
                "default",
                "shard-" + all.size(),
                TYPE,
                Demand.NONE,
                Optional.empty(),
                SimActors.LANES,
                policy);
        all.add(id);
        if (world.control().ask(new DirectoryRequest.CreateActor(spec, Opaque.EMPTY)) instanceof DirectoryReply.Found)
            world.timeline().after(random.nextLong(1_000_000, 300_000_000), id + " takes over", () -> takeOver(id));
    }

    private void takeOver(ActorId successor) {
        present.ifPresent(earlier -> {
            replaced.add(earlier);
            if (random.nextInt(3) == 0)
                world.timeline().after(random.nextLong(200_000_000), earlier + " is killed", () -> kill(earlier));
        });
        present = Optional.of(successor);
    }

    /** Lets one life look, from time to time, whether it should end. */
    void watch(SimProcess host, HostedActor actor, SimActorInstance instance) {
        host.later(random.nextLong(1_000_000, 200_000_000), actor + " looks around", () -> {
            if (instance.dropped) return;
            if (replaced.contains(actor.spec.id())) host.core().host().accept(new HostEvent.ActorExits(actor));
            else if (world.isHealed()) return;
            switch (random.nextInt(12)) {
                case 0 -> host.core().host().accept(new HostEvent.ActorMoves(actor));
                case 1 -> {
                    host.core().host().accept(new HostEvent.ActorLost(actor, "simulated"));
                    instance.handBackCalls();
                }
                default -> {}
            }
            watch(host, actor, instance);
        });
    }

    void endAll() {
        present = Optional.empty();
        all.forEach(this::kill);
    }

    private void kill(ActorId actor) {
        var _ = world.control().ask(new DirectoryRequest.EndActor(actor, ActorEnd.KILLED, "it is replaced"));
    }
}
