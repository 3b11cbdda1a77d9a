package io.mobula.core.process;

import io.mobula.core.actor.CallEvent;
import io.mobula.core.actor.CallShell;
import io.mobula.core.host.HostShell;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Work;
import io.mobula.core.object.RefEvent;
import io.mobula.core.object.RefShell;
import io.mobula.core.owner.OwnedStream;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.TaskShell;
import io.mobula.core.place.PlaceShell;
import java.util.Optional;

/**
 * The orders that the core of a process gives to its surroundings: the network, the store, the threads that run bodies, timers, the directory.
 * Each aggregate sees only its own {@code Shell} interface. The methods declared here are for the routers.
 *
 * <p>The core calls these methods while it holds an aggregate. An implementation must hand the work over and return; it must not block, and must not run user code.
 */
public interface ProcessEffects extends TaskShell, PlaceShell, CallShell, HostShell, RefShell {
    /**
     * Sends a message to another process, never to this one.
     *
     * @return false if {@code to} is known to be dead: the message surely never arrives
     */
    boolean send(ProcessId to, Message message);

    /** Says which code <i>seals</i> the ref of an ended task: records its outcome in the reference table. */
    enum Sealing {
        /** The result that has arrived seals it. */
        BY_RESULT,
        /** The implementation of {@link ProcessEffects} must seal it, if the ref is in the table. */
        BY_SHELL
    }

    /** An own task has ended with this outcome. */
    void complete(OwnedTask task, Outcome outcome, Sealing sealing);

    /** The next element of a stream has arrived. It is an own object from this call on. */
    void element(OwnedStream stream, long index, Outcome outcome);

    /** Brings the ref of this task into the reference table with {@link RefEvent.Escaped}, unless it is there. */
    void escape(OwnedTask task);

    /**
     * The owner of {@code ref} has died, and {@code replacement} names the same object from now on. The replacement is
     * empty once this process no longer holds the old ref.
     */
    void refReplaced(RefKey ref, Optional<RefKey> replacement);

    /** The value of this task was lost, and the task runs again to recompute it. {@link #complete} reports its end. */
    void makingAgain(OwnedTask task, ProcessId lostAt);

    /** The lineage gets this body. Comes before {@link #complete}, and is followed by one {@link #workForgotten}. */
    default void workRemembered(Work work) {}

    default void workForgotten(Work work) {}

    /** Another process wants the task of this own ref cancelled; {@code alone} spares the tasks that its body has submitted. */
    void unwanted(RefKey ref, boolean alone);

    /**
     * Makes this process follow a driver or an executor (CTL-22). Must not block.
     *
     * @return whether it does so by now. If not, an event of the control log comes when it does, or when that process is known to be dead
     */
    default boolean follow(ProcessId process) {
        return true;
    }

    /** An owner has tasks of this job for this node. Only a node that gives each job an executor has to act. */
    default void startExecutor(ProcessId job) {}

    /** Loads the code of this executor's job, then runs {@code done} on any thread. */
    default void prepare(Runnable done) {
        done.run();
    }

    /** Answers {@link RefEvent.ResolveWanted}. */
    void resolved(long token, Outcome outcome);

    /** Delivers {@link CallEvent.RecheckDue} to the core after this delay. */
    void recheckLater(ActorId actor, long delayNanos);
}
