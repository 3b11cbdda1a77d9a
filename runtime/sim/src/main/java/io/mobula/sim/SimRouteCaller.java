package io.mobula.sim;

import io.mobula.core.actor.CallEvent;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.DirectoryReply.Found;
import io.mobula.core.directory.DirectoryRequest.LookUpActor;
import io.mobula.core.id.ActorId;
import java.util.Optional;
import java.util.SplittableRandom;

/** Follows the {@link SimRoute} for one process. Records reach the core late and in any order, as they do from several threads. */
final class SimRouteCaller {
    private final SimProcess process;
    private final SimWorld world;
    private final SplittableRandom random;
    private Optional<ActorId> followed = Optional.empty();
    private long hop;

    SimRouteCaller(SimProcess process, SimWorld world, SplittableRandom random) {
        this.process = process;
        this.world = world;
        this.random = random;
    }

    /** Returns false if the route leads nowhere yet. */
    boolean open() {
        if (hop == 0) followPresent();
        return hop > 0;
    }

    private void followPresent() {
        world.route().present().ifPresent(actor -> {
            if (!(world.control().ask(new LookUpActor(actor)) instanceof Found(ActorRecord record)))
                throw new IllegalStateException("DIR-8: " + actor + " is forgotten");
            followed = Optional.of(actor);
            hop++;
            process.follow(record.spec().job());
            tell(record, hop);
        });
    }

    void changed(ActorRecord record) {
        if (!followed.equals(Optional.of(record.id()))) return;
        if (record.isDead()) {
            followed = Optional.empty();
            process.later(delayNanos(), "finds the successor of " + record.id(), () -> {
                world.reached(SimProbes.SUCCESSOR_FOUND);
                followPresent();
            });
        } else {
            long ofRecord = hop;
            process.later(delayNanos(), "routes to " + record.id(), () -> tell(record, ofRecord));
        }
    }

    private void tell(ActorRecord record, long ofRecord) {
        if (ofRecord < hop) world.reached(SimProbes.ROUTED_LATE);
        process.core().calls().accept(new CallEvent.Routed(SimRoute.ID, ofRecord, record));
    }

    private long delayNanos() {
        return random.nextLong(1_000, random.nextInt(4) == 0 ? 400_000_000 : 5_000_000);
    }
}
