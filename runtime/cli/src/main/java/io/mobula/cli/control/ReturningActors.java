package io.mobula.cli.control;

import io.mobula.cli.job.ActorSource.Actor;
import io.mobula.cli.job.ActorSource.State;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The actors that lived on a node before its restart. The next node must wait for them: if two listeners of a deployment
 * are bound to two nodes, both would be away at once.
 */
record ReturningActors(Set<String> ids) {
    static ReturningActors on(String node, List<Actor> actors) {
        return new ReturningActors(actors.stream()
                .filter(actor -> actor.state() == State.ALIVE && actor.node().equals(Optional.of(node)))
                .map(Actor::id)
                .collect(Collectors.toUnmodifiableSet()));
    }

    /** The name of an actor that neither lives again nor has ended; empty if there is none. */
    Optional<String> missing(List<Actor> actors) {
        return actors.stream()
                .filter(actor -> ids.contains(actor.id()))
                .filter(actor -> actor.state() != State.ALIVE && actor.state() != State.DEAD)
                .map(actor -> actor.name().orElse(actor.id()))
                .findFirst();
    }
}
