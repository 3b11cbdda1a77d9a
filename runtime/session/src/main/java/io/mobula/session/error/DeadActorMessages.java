package io.mobula.session.error;

import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.ErrorCode;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Failure;
import org.jspecify.annotations.Nullable;

/** Messages for actors that have ended for good, and for the calls that they can no longer run. */
public final class DeadActorMessages {
    private DeadActorMessages() {}

    /**
     * The exception of a call whose actor has ended.
     *
     * @param call the name of the call
     * @param thrown the exception of the actor's factory, if there is one
     */
    static ActorDiedException exception(String call, Failure.ActorDied died, @Nullable Throwable thrown) {
        String what = call + " cannot be run: " + died.actor() + " " + end(died.cause(), died.detail()) + ". ";
        return switch (died.cause()) {
            case INFEASIBLE ->
                new ActorDiedException(
                        ErrorCode.PLACEMENT_INFEASIBLE,
                        what + "Ask for less, or add such a node, then start the actor again",
                        null);
            case OVER_QUOTA ->
                new ActorDiedException(ErrorCode.PLACEMENT_INFEASIBLE, what + "Then start the actor again", null);
            case CREATION_FAILED ->
                new ActorDiedException(
                        ErrorCode.ACTOR_CREATION_FAILED, what + "Fix the cause, then start the actor again", thrown);
            case KILLED, STOPPED, UNREACHABLE, NODE_DIED, OWNER_ENDED, GROUP_REMOVED, FORGOTTEN, MOVED ->
                new ActorDiedException(
                        ErrorCode.ACTOR_DIED,
                        what + (died.mayHaveRun() ? "The call may have run." : "The call has not run.")
                                + " Start the actor again",
                        null);
        };
    }

    /** Says how the actor ended, for example {@code is gone, it was killed}. The subject of the sentence is the actor. */
    public static String end(ActorEnd cause, String detail) {
        return (cause == ActorEnd.INFEASIBLE || cause == ActorEnd.OVER_QUOTA ? "never started, because " : "is gone, ")
                + detail;
    }
}
