package io.mobula.api;

import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.api.resource.Resources;

/**
 * Options that tasks and actors have in common: a name, resources, and the nodes they may run on.
 *
 * <p>Immutable: each method returns a new object, so options can be kept and used many times. If an option is set
 * twice, the last value counts, except where its description says otherwise.
 *
 * <p>Failure: the methods throw at once, {@code IllegalArgumentException} for a blank name, and
 * {@code PlacementException} for an invalid amount of a resource or an invalid selector.
 *
 * @param <B> the type of these options
 */
public interface RemoteOptions<B extends RemoteOptions<B>> {
    /**
     * A name for logs, metrics and errors. The name of a task need not be unique; its default is the method that
     * contains the body. The name of an actor must be unique in its namespace, and an actor has none by default.
     */
    B name(String name);

    /** The number of CPU cores; fractions are allowed. Default 1 for tasks, 0 for actors. */
    B cpus(double count);

    /** A fraction of one GPU, or a whole number of them; {@link Gpus} tells the body which. Default 0. */
    B gpus(double count);

    /** The amount of memory that the node reserves. Default: none. */
    B memory(Bytes size);

    /** Sets the amounts of all resources that the task or actor needs. Replaces the amounts that were set before. */
    B resources(Resources resources);

    /**
     * Allows only nodes whose configuration has this label. If it is called more than once, a node needs all of the
     * labels.
     */
    B label(String key, String value);

    /**
     * Allows only nodes whose labels match the selector. If it is called more than once, all selectors must match.
     *
     * <p>A selector is one or more of these terms, joined by {@code ,}: {@code zone=a}, {@code zone!=a},
     * {@code zone in (a,b)}, {@code ssd} (the node has this label), {@code !ssd} (it does not). A node without a label
     * {@code zone} matches {@code zone!=a}.
     *
     * <p>Failure: {@code PlacementException} with the position of the error if the selector is invalid.
     */
    B where(String selector);

    /**
     * Allows only the node with this name, as {@code mobula status} prints it. The task or actor fails after a few
     * seconds if there is no such node.
     */
    B onNode(String name);

    /** Prefers the node with this name, and uses another one if that node has no room. */
    B preferNode(String name);

    /** Runs it in this bundle of a placement group, with resources of the bundle. */
    B in(PlacementGroup.Bundle bundle);

    /** Runs it in a process of its own. Cannot be combined with {@link #in}. */
    B isolated(Isolation how);
}
