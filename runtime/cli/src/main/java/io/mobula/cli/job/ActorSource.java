package io.mobula.cli.job;

import io.mobula.api.spi.ShardRequest;
import java.util.List;
import java.util.Optional;

/** Lists a cluster's actors. */
@FunctionalInterface
public interface ActorSource {
    /** Asks one node, which knows all actors. Throws a {@code RuntimeException} with the reason if it does not answer. */
    List<Actor> actors(Target target);

    /**
     * One actor. {@code mobula actors --json} prints this record.
     *
     * @param node name of the node where the actor lives; empty if it waits for a node or is dead
     * @param restarts number of restarts so far
     * @param job id of the driver that created the actor
     * @param cause why the actor died, or what it waits for
     */
    record Actor(
            String project,
            String id,
            Optional<String> name,
            String type,
            State state,
            Optional<String> node,
            int restarts,
            String job,
            Optional<String> cause) {}

    /** Whether the actor runs a part of some actors by key. */
    static boolean isShard(Actor actor) {
        return ShardRequest.Shard.class.getName().endsWith("." + actor.type());
    }

    enum State {
        WAITING,
        STARTING,
        ALIVE,
        RESTARTING,
        DEAD
    }
}
