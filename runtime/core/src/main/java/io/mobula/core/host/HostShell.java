package io.mobula.core.host;

import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Message;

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

    /** Drops the actor's object, because no body runs in it any more. Follows only after {@link #makeActor}, possibly before the factory has returned. */
    void dropActor(HostedActor actor);

    /** Sends the request to the directory and repeats it until the directory answers. */
    void tell(DirectoryRequest request);

    /** Asks the node for resources that waiting tasks lack. {@link HostEvent.Lent} brings them. Replaces the previous request. Only executors get this order. */
    default void borrow(Demand lacking) {
        throw new IllegalStateException("this process has no node that lends " + lacking);
    }

    /** Returns borrowed resources to the node. */
    default void giveBack(Demand units) {
        throw new IllegalStateException("this process has not borrowed " + units);
    }
}
