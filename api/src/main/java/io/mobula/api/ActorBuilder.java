package io.mobula.api;

import java.time.Duration;

/**
 * The options of an actor, and the methods that start an actor with them.
 *
 * {@snippet :
 * var hits = mobula.actor().name("hits").maxRestarts(3).concurrencyGroup("reads", 4).start(Counter::new);
 * }
 *
 * <p>An actor keeps its resources until it ends. By default it takes no CPU cores, so that many actors fit on a node.
 * Set {@code cpus} for actors that compute much.
 *
 * <p>An actor with a {@link #name} can be found by it with {@link Mobula#find}, within the session's
 * {@linkplain Mobula#withNamespace namespace}. The name is free again when the actor has ended.
 */
public interface ActorBuilder extends RemoteOptions<ActorBuilder> {
    /** How often the actor is started again after its node has died. Default 0; -1 for no limit. */
    ActorBuilder maxRestarts(int count);

    /**
     * How often a call is repeated after a restart, if it may have run before. Default 0: such a call fails with
     * {@code ActorUnavailableException}.
     */
    ActorBuilder maxRetries(int count);

    /** How many calls may run at the same time in the default group. Default 1, so that the actor needs no locks. */
    ActorBuilder maxConcurrency(int count);

    /**
     * Adds a group of calls with a limit of its own, separate from the default group. {@link ActorHandle#withGroup}
     * selects it.
     */
    ActorBuilder concurrencyGroup(String name, int maxConcurrency);

    /**
     * How many unfinished calls each calling process may have. One more call throws {@code ActorQueueFullException}.
     * Default: only the limit that the process has for all of its queued work.
     */
    ActorBuilder maxPendingCalls(int count);

    /**
     * How much work of a {@link Restorable} actor may be lost at a restart. Default zero: its state is saved after each
     * call, before the caller gets the answer.
     */
    ActorBuilder snapshotEvery(Duration interval);

    /**
     * Lets the actor live on after its job has ended. Such an actor needs a name.
     *
     * <p>Its factory may capture gigabytes, as values or through refs: {@code start} waits for the refs and returns
     * when the values are on the disks of two nodes. The factory must not capture handles of actors that are not
     * detached.
     */
    ActorBuilder detached();

    /**
     * Starts the actor and returns at once. Calls can be made immediately; they wait until the actor is ready.
     * A loop that starts thousands of actors is slowed down to the rate at which the cluster registers them.
     *
     * <p>Failure: {@code ActorException} if the name is taken, {@code CaptureException} if the factory captures
     * something that cannot be sent to another process. If the factory throws, the actor ends, and its calls fail with
     * {@code ActorDiedException}, whose cause is that exception.
     */
    <A> ActorHandle<A> start(ActorFactory<? extends A> factory);

    /**
     * Returns the living actor with this name, or starts one if there is none.
     *
     * <p>Failure: {@code CodeException} if the actor is detached, and this program has other code for its class.
     */
    <A> ActorHandle<A> getOrStart(Class<A> type, ActorFactory<? extends A> factory);
}
