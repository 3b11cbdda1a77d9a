package io.mobula.controlapi.http;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.system.CommandFailed;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.http.HttpStatus;

/** An error as RFC 9457 describes it. */
record Problem(String title, int status, String code, String detail) {
    static final String CONTENT_TYPE = "application/problem+json";

    private static final Problem INTERNAL = of(
            500,
            "INTERNAL_ERROR",
            "The server failed. The cause is in the log of its node or program. Please report it.");

    static Problem of(int status, String code, String detail) {
        return new Problem(HttpStatus.getMessage(status), status, code, detail);
    }

    /** The answer for an exception. The message of an unexpected one stays on the server. */
    static Problem of(Throwable failure) {
        return switch (failure) {
            case ApiException refused -> of(refused.status(), refused.code(), String.valueOf(refused.getMessage()));
            case MobulaException known -> of(status(known), known.code().name(), known.detail());
            case CommandFailed known -> of(ApiException.conflict(String.valueOf(known.getMessage())));
            case IllegalArgumentException refused -> of(ApiException.badRequest(String.valueOf(refused.getMessage())));
            case TimeoutException _, InterruptedException _ -> timedOut();
            case CompletionException _, ExecutionException _ ->
                failure.getCause() == null ? INTERNAL : of(failure.getCause());
            default -> INTERNAL;
        };
    }

    static Problem timedOut() {
        return of(
                ApiException.unavailable(
                        "The cluster did not answer in time. A change may still take effect. Check `mobula status`, and try again."));
    }

    private static int status(MobulaException failure) {
        if (failure.code() == ErrorCode.PROJECT_UNKNOWN) return 404;
        if (failure instanceof ConnectionException) return 503;
        return switch (failure.code()) {
            case JOB_FILE_INVALID, JOB_MAIN_MISSING, RESOURCES_INVALID, SELECTOR_INVALID, CLASS_TOO_NEW -> 400;
            case JOB_UNKNOWN, KEYS_NOT_DEFINED -> 404;
            case JOB_REFUSED, CONTROL_REFUSED, ACTOR_NAME_TAKEN, PLACEMENT_INFEASIBLE -> 409;
            case VALUE_TOO_LARGE, CODE_TOO_LARGE -> 413;
            case SESSION_CLOSED,
                    JOB_NODE_LOST,
                    GET_TIMED_OUT,
                    WAIT_INTERRUPTED,
                    TASK_TIMED_OUT,
                    TASK_MAY_HAVE_RUN,
                    TASK_LOST_RETRIES_EXHAUSTED,
                    PLACEMENT_TIMED_OUT,
                    ACTOR_DIED,
                    ACTOR_UNAVAILABLE,
                    ACTOR_QUEUE_FULL -> 503;
            case JOB_MAY_HAVE_STARTED -> 504; // not 503, after which clients repeat the request
            case OBJECT_STORE_FULL, DURABLE_STORE_FULL, CODE_STORE_FULL -> 507;
            default -> 500;
        };
    }
}
