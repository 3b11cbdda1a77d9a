package io.mobula.serve.core;

import io.mobula.serve.core.DeploymentState.Plan;
import java.util.Optional;

/** A fact that the controller reports to {@link Fleet}. Events about deployments and replicas that no longer exist have no effect. */
public sealed interface FleetEvent {
    /**
     * A program deploys a new version. A deploy of the same name that is still in progress fails.
     *
     * @param split lets the new version run beside the one that serves; has no effect if none serves
     */
    record DeployAsked(String deployment, Plan plan, long timeoutNanos, Optional<Split> split) implements FleetEvent {}

    /** The candidate with this version should answer this share of the requests. With 100 percent it replaces the version that serves. */
    record PromotionAsked(String deployment, long version, int percent, long timeoutNanos) implements FleetEvent {}

    /** The deployment should return to the version before this one. Has no effect if another version is wanted by now. */
    record RollbackAsked(String deployment, long version, String reason, long timeoutNanos) implements FleetEvent {
        /** The least time that a rollback gets. */
        private static final long MIN_TIMEOUT_NANOS = 120_000_000_000L;

        private static final String BY_USER = "asked by a user";

        public static RollbackAsked byUser(String deployment, long version) {
            return new RollbackAsked(deployment, version, BY_USER);
        }

        public boolean isByUser() {
            return reason.equals(BY_USER);
        }

        public RollbackAsked(String deployment, long version, String reason) {
            this(deployment, version, reason, MIN_TIMEOUT_NANOS);
        }

        /** Returns a copy that gives the earlier version at least this time to become ready. */
        public RollbackAsked within(long nanos) {
            return new RollbackAsked(deployment, version, reason, Math.max(timeoutNanos, nanos));
        }
    }

    /** The load needs this number of replicas. */
    record ScaleAsked(String deployment, int replicas, String reason) implements FleetEvent {}

    /** The previous version can no longer serve, because another deployment has taken one of its routes. */
    record PreviousDropped(String deployment) implements FleetEvent {}

    /** A program removes a deployment. */
    record RemoveAsked(String deployment) implements FleetEvent {}

    /** The replica is ready: the user's factory has created its object. */
    record ReplicaStarted(String replica) implements FleetEvent {}

    /** The replica has ended: the user's factory threw an exception, its process died, or it failed its health check. */
    record ReplicaEnded(String replica, End end, String detail) implements FleetEvent {}

    /** The replica's process is about to end, but waits for the replica. */
    record ProcessEnding(String replica) implements FleetEvent {}

    /**
     * The replica must be replaced, but still answers. Sent again and again until it has ended.
     *
     * @param patienceNanos the replica makes room if no replacement is ready after this time
     */
    record ReplicaWorn(String replica, long patienceNanos) implements FleetEvent {}

    /** The replica's process keeps running. Sent even if it was never about to end. */
    record ProcessStaying(String replica) implements FleetEvent {}

    /** The draining replica still runs a request whose client waits for the answer. */
    record ReplicaAwaited(String replica) implements FleetEvent {}

    /** The draining replica has answered all of its requests. */
    record ReplicaDrained(String replica) implements FleetEvent {}

    /** Time has passed, so time limits may have ended. */
    record Ticked() implements FleetEvent {}

    /** How a replica ended. */
    enum End {
        /** The user's factory threw an exception, and would probably throw again. */
        FACTORY_FAILED,
        /** No node of the cluster has the resources of the replica, even without other work. */
        NO_NODE,
        DIED
    }
}
