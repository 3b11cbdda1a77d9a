package io.mobula.core.host;

import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Message;
import java.util.List;
import java.util.Optional;

/** Orders from {@link HostTasks} that go straight out of the core: to the store, the threads that run bodies, the directory and the node that lends resources. */
public interface HostShell {
    /** Fetches the task's stored arguments to this node. */
    void fetchArguments(HostedTask task);

    /** Runs the task's body. It has its arguments and its resources. */
    void start(HostedTask task);

    void interrupt(HostedTask task);

    /** Tells the body that the consumer has taken elements, so that it may emit more. */
    void taken(HostedTask task, Message.Taken taken);

    /** Called when the task's entry is deleted. */
    void forget(HostedTask task);

    /** Runs the actor's factory, then reports {@link HostEvent.ActorMade} or {@link HostEvent.ActorFailed}. The actor has its resources. */
    void makeActor(HostedActor actor);

    /** Drops the actor's object, because no body runs in it any more, then reports {@link HostEvent.ActorDropped} if it has GPUs. Follows only after {@link #makeActor}, possibly before the factory has returned. */
    void dropActor(HostedActor actor);

    /** @param gpuNumbers the devices of the bundle; empty if the node has no GPUs */
    default void bundleReserved(DirectoryRequest.BundleReserved bundle, Optional<List<Integer>> gpuNumbers) {
        tell(bundle);
    }

    /** Sends the request to the directory and repeats it until the directory answers. */
    void tell(DirectoryRequest request);

    /** Asks the node for resources that waiting tasks lack. {@link HostEvent.Lent} brings them. Replaces the previous request; an empty one withdraws it. A process with {@link CapacityMode#OWN} never gets this order. */
    default void borrow(Demand lacking) {
        throw new IllegalStateException("this process has no node that lends " + lacking);
    }

    /** Returns borrowed resources to the node. */
    default void giveBack(Demand units) {
        throw new IllegalStateException("this process has not borrowed " + units);
    }
}
