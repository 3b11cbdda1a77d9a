package io.mobula.serve;

import io.mobula.api.error.CodedException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Thrown when a deployment or an HTTP listener could not be started, or when a deployment was not found. {@link #code()} tells the cases apart. */
public final class ServeException extends CodedException {
    private static final long serialVersionUID = 1L;

    /** The reasons for a {@link ServeException}. */
    public enum Code {
        /** The user's factory threw an exception, which is the cause. Fix it and deploy again. If an earlier version exists, it keeps serving. */
        DEPLOYMENT_FAILED,
        /** The replicas were not ready in time. See with {@code mobula serve status} what they wait for, or raise {@link Deployment#deployTimeout}. */
        DEPLOYMENT_NOT_READY,
        /** The deploy was cancelled, because another deploy of the same name or its removal followed. */
        DEPLOYMENT_SUPERSEDED,
        /** A deployment of another class has this name, or only one of the two has {@link Deployment#objectPerKey}. Remove it, or choose another name. */
        DEPLOYMENT_NAME_TAKEN,
        /** Another deployment has a route with the same path. Choose another path, or remove that deployment. */
        ROUTE_TAKEN,
        /** No deployment has this name. */
        DEPLOYMENT_UNKNOWN,
        /** The HTTP listener could not start; the cause has the reason. */
        INGRESS_FAILED,
        /** The new version was rolled back before its update had ended, by {@link Serve#rollback} or because its requests failed. */
        DEPLOYMENT_ROLLED_BACK,
        /** The deployment has no version to promote, or none to return to. */
        VERSION_MISSING,
        /** A canary or shadow lacks a route of the version that serves. Add the route, or deploy it as a plain update. */
        ROUTE_MISSING,
        /** The cluster's deployments still run on another release of Mobula. Remove them, then deploy again. */
        OTHER_RELEASE,
        /** The version of a model is blocked, or no ready server can open its files. */
        MODEL_NOT_SERVABLE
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
