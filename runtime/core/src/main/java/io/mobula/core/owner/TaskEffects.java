package io.mobula.core.owner;

import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Message;
import io.mobula.core.message.MessageSender;
import io.mobula.core.message.Outcome;
import org.jspecify.annotations.Nullable;

/** Orders from {@link OwnerTasks} to the process around it. These are methods instead of records, because two of them are called for every task. */
public interface TaskEffects extends MessageSender {
    /** Takes the orders that concern no other part of the core. */
    TaskShell shell();

    /** Queues the task for placement. All its dependencies have ended. */
    void queue(OwnedTask task);

    /** Removes a task that has ended from the placement queue. */
    void unqueue(OwnedTask task);

    /** Queues an actor call, to be sent in its order. Also used for a call that returned from a host, instead of {@link #pushEnded}. */
    void queueCall(OwnedTask task, RepeatState repeat);

    /** Skips the position of a call that ended before it was queued. */
    void callWithdrawn(OwnedTask task);

    /**
     * Sends the task to the host.
     *
     * @return false if the host is known to be dead and nothing was sent
     */
    boolean push(OwnedTask task, ProcessId host, int attempt, int push);

    /** Returns the credit that was used for a task that had ended already. */
    void creditUnused(OwnedTask task, ProcessId host);

    /** Returns the credit of a push after the host has refused it or died. */
    void pushEnded(OwnedTask task, ProcessId host);

    /** Returns the credit of a push after the host has sent its result. */
    void pushAnswered(OwnedTask task, ProcessId host);

    /** Reports that a call has ended its actor's life, so that calls wait for news from the directory. */
    void lifeEnded(OwnedTask call);

    /** Ends the pins of a refused push, and reports the reason. */
    void pushRefused(OwnedTask task, ProcessId host, Message.Refused refused);

    /**
     * Tells the host whether its result was accepted. The pins of the push end by REF-1 and REF-9.
     *
     * @param task null if it was deleted long ago
     */
    void acknowledge(
            @Nullable OwnedTask task, ProcessId host, Message.Result result, Message.ResultAck.Verdict verdict);

    /** Finds a new outcome for a dependency whose bytes are missing. {@link TaskEvent.DependencyEnded} brings it. */
    void resolveMissingBytes(OwnedTask task, int index, RefKey ref, Outcome.Stored missed);

    /** Finds a new outcome for a dependency that is, or contains, a ref whose owner has died. {@link TaskEvent.DependencyEnded} brings it. */
    void resolveDeadRef(OwnedTask task, int index, RefKey ref, RefKey lost);

    /** Tells the lineage that the task has ended. Called before any other effect of the end. */
    void remember(OwnedTask task, Outcome outcome);

    /** Gives the user the outcome of the task. Called once for each run of a task that recomputes a value. Follows {@link #acknowledge} if a host sent the result. */
    void complete(OwnedTask task, Outcome outcome);

    /** Passes on the next element of a stream. From now on this process owns it. */
    void element(OwnedStream stream, ProcessId from, Message.Emit emit);

    /** Drops an element that is not needed, with its refs and stored bytes. */
    void dropElement(ProcessId from, Message.Emit emit);
}
