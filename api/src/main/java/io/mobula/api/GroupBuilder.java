package io.mobula.api;

import io.mobula.api.resource.PlacementGroup;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import java.time.Duration;
import java.util.Optional;

/**
 * Sets the options of a placement group and reserves it. A placement group is a set of resources that are reserved
 * together, on one node or on several.
 *
 * {@snippet :
 * try (PlacementGroup pair = mobula.group().strategy(Strategy.SPREAD).bundles(2, Resources.cpus(1)).reserve(Duration.ofSeconds(30))) {
 *   ActorHandle<Worker> first = mobula.actor().in(pair.bundle(0)).start(Worker::new);
 * }
 * }
 *
 * <p>Immutable: each method returns a new object that can be used many times.
 */
public interface GroupBuilder {
    /** A name for lists and errors. It need not be unique. */
    GroupBuilder name(String name);

    /** How the bundles are distributed over the nodes. Default {@link Strategy#PACK}. */
    GroupBuilder strategy(Strategy strategy);

    /** Adds one bundle: resources that are reserved on one node. */
    GroupBuilder bundle(Resources resources);

    /** Adds {@code count} bundles of the same size. */
    GroupBuilder bundles(int count, Resources each);

    /**
     * Adds {@code count} bundles of the same size, on nodes whose labels match the selector.
     * {@link RemoteOptions#where} describes selectors.
     */
    GroupBuilder bundles(int count, Resources each, String selector);

    /**
     * Reserves all bundles, or none; returns when all are reserved.
     *
     * <p>Failure: {@code PlacementException}, whose message lists the resources of the cluster. It is thrown at once if
     * the group can never fit, otherwise when the time is up.
     */
    PlacementGroup reserve(Duration atMost);

    /**
     * Like {@link #reserve}, but does not wait for other actors and groups to end, or for nodes to join. It still waits
     * for running tasks that use the resources, and for processes to start.
     *
     * @return empty as soon as it is known that there is no room, or when the time is up
     */
    Optional<PlacementGroup> tryReserve(Duration atMost);
}
