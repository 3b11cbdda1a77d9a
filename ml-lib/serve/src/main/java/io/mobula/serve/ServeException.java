package io.mobula.serve;

import io.mobula.api.error.CodedException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Thrown when a deployment or an HTTP listener could not be started, or when a deployment was not found. {@link #code()} tells the cases apart. */
public final class ServeException extends CodedException {
    private static final long serialVersionUID = 1L;

    /** The reasons for a {@link ServeException}. */
    public enum Code {
        /**
         * The factory threw an exception, which is the cause. An earlier version keeps serving. Remedy: Fix it, and
         * deploy again.
         */
        DEPLOYMENT_FAILED,
        /**
         * Replicas were not ready in time. An earlier version keeps serving. Remedy: See {@code mobula serve status}.
         * Ask for less, or raise {@link Deployment#deployTimeout}.
         */
        DEPLOYMENT_NOT_READY,
        /**
         * Another deploy, a removal, {@code close()} or the controller's failure cancelled it. Remedy: Deploy again.
         */
        DEPLOYMENT_SUPERSEDED,
        /**
         * A deployment of another class has this name, or only one of the two has {@link Deployment#objectPerKey}.
         * Remedy: Remove it, or rename.
         */
        DEPLOYMENT_NAME_TAKEN,
        /** Another deployment has this path. Remedy: Remove it, or choose another path. */
        ROUTE_TAKEN,
        /** No deployment has this name. Remedy: See {@code mobula serve status}. */
        DEPLOYMENT_UNKNOWN,
        /**
         * The HTTP listener could not start, and the cause says why. Or it is already open with other limits.
         * Remedy: Free the port, or choose another.
         */
        INGRESS_FAILED,
        /**
         * The new version was rolled back during its update, by {@link Serve#rollback} or because its requests failed.
         * Remedy: See the reason in {@code mobula serve status}.
         */
        DEPLOYMENT_ROLLED_BACK,
        /** There is no version to promote, or none to return to. Remedy: Deploy the version that you want. */
        VERSION_MISSING,
        /** A canary or shadow lacks a route of the version that serves. Remedy: Add it, or deploy a plain update. */
        ROUTE_MISSING,
        /**
         * The version of a model is blocked, or no ready server can open its files. Remedy: Deploy another version, or
         * add the module that the message names.
         */
        MODEL_NOT_SERVABLE,
        /**
         * Other machines could call a deployment that has no token. Remedy: Give it a {@link Deployment#token}, or
         * allow that with {@link Serve#withoutTokens}.
         */
        DEPLOYMENT_UNPROTECTED
    }

    private final Code code;

    ServeException(Code code, String message, @Nullable Throwable cause) {
        super(code.name(), message, Map.of(), cause);
        this.code = code;
    }

    /** The reason of this exception. */
    public Code code() {
        return code;
    }

    @Override
    public String codeName() {
        return code.name();
    }
}
