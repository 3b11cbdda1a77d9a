package io.mobula.serve.routing;

import io.mobula.api.error.ActorQueueFullException;
import io.mobula.api.error.ActorUnavailableException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.error.TaskLostException;
import io.mobula.api.error.TaskTimedOutException;
import io.mobula.serve.core.DispatchEffects;
import java.time.Duration;
import java.util.Map;

/** The exceptions with which a router ends requests that got no answer. */
public record RequestErrors(String deployment, int maxQueued) {
    /** Whether this class has worded the failure. Other failures may quote the user's code, so no client may read them. */
    public static boolean isOfRouter(MobulaException failure) {
        return failure.context().containsKey("deployment");
    }

    public MobulaException timedOut(Duration limit) {
        return new TaskTimedOutException(
                ErrorCode.TASK_TIMED_OUT,
                "A request of deployment " + deployment + " timed out: no answer came within " + limit.toMillis()
                        + " ms. Unless its code hangs, raise the timeout of the deployment or of the request, or add replicas.",
                null);
    }

    public MobulaException noReplicaAfter(Duration limit) {
        return new ActorUnavailableException(
                ErrorCode.ACTOR_UNAVAILABLE,
                "A request of deployment " + deployment + " failed after " + limit.toMillis()
                        + " ms: none of its replicas is ready. `mobula serve status` shows what they wait for.",
                Map.of("deployment", deployment),
                null);
    }

    public Throwable refusal(PendingRequest request, DispatchEffects.Refusal reason) {
        Map<String, String> context = Map.of("deployment", deployment);
        return switch (reason) {
            case QUEUE_FULL ->
                new ActorQueueFullException(
                        ErrorCode.ACTOR_QUEUE_FULL,
                        "A request of deployment " + deployment + " was refused: "
                                + maxQueued
                                + " requests are already waiting. Try again later, raise maxQueued, or add replicas.",
                        context,
                        null);
            case NO_REPLICA ->
                new ActorUnavailableException(
                        ErrorCode.ACTOR_UNAVAILABLE,
                        "A request of deployment " + deployment
                                + " was refused: none of its replicas is ready. Try again later; `mobula serve status`"
                                + " shows what they wait for.",
                        context,
                        null);
            case VERSION_GONE ->
                new ActorUnavailableException(
                        ErrorCode.ACTOR_UNAVAILABLE,
                        "A request of deployment " + deployment
                                + " was refused: the version of the model that it names has stopped serving. The"
                                + " metadata of the model lists its versions.",
                        context,
                        null);
            case CAUSED_CRASH ->
                new TaskLostException(
                        ErrorCode.TASK_LOST_RETRIES_EXHAUSTED,
                        "A request of deployment " + deployment
                                + " has crashed two replicas, the second one when it ran alone. Do not send it again."
                                + " `mobula serve status` shows how the last replica has ended.",
                        context,
                        request.lost);
            case LOST -> lost(request, context);
        };
    }

    private Throwable lost(PendingRequest request, Map<String, String> context) {
        Throwable last = request.lost;
        if (last instanceof MobulaException worded && !(last instanceof TaskFailedException)) return worded;
        return new ActorUnavailableException(
                ErrorCode.ACTOR_UNAVAILABLE,
                "A request of deployment " + deployment
                        + " failed: every replica that it was sent to was lost, and no retries are left. Raise maxRetries"
                        + " if the request may run more than once.",
                context,
                last);
    }

    public MobulaException silent(String replica) {
        return new ActorUnavailableException(
                ErrorCode.ACTOR_UNAVAILABLE,
                "Replica " + replica + " of deployment " + deployment + " has stopped answering",
                Map.of("deployment", deployment),
                null);
    }
}
