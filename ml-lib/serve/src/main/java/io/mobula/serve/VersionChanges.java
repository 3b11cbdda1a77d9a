package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.TaskFailedException;
import io.mobula.serve.ServeException.Code;
import io.mobula.serve.core.DeploymentState;
import io.mobula.serve.core.FleetEffect.Reason;
import io.mobula.serve.core.Split;
import io.mobula.serve.util.RetriedCalls;
import java.util.Optional;

/** Asks the controller for promotions and rollbacks, and waits for their results and for those of deploys. Each method returns the version of a routing table that contains the change. */
record VersionChanges(ActorHandle<Controller> controller) {
    long promote(String name, int percent) {
        DeploymentState deployment = state(name);
        if (deployment.split().filter(Split::started).isEmpty())
            throw new ServeException(
                    Code.VERSION_MISSING,
                    "Deployment " + name
                            + " cannot be promoted: it has no canary or shadow that is ready. Deploy one with canary(…) or shadow(…).",
                    null);
        long version = deployment.wanted().version();
        try {
            RetriedCalls.get(() -> controller.run(c -> c.promote(name, version, percent)));
        } catch (TaskFailedException failure) {
            throw failure.getCause() instanceof ServeException refusal ? refusal : failure;
        }
        long table = await(name, version, "promoted");
        // A candidate that was given up before this call leaves the good result of its deploy behind.
        if (state(name).wanted().version() != version)
            throw failure(
                    name,
                    "promoted",
                    new DeployProgress.Failed(Reason.SUPERSEDED, "it was rolled back or replaced meanwhile", null));
        return table;
    }

    long rollBack(String name) {
        DeploymentState deployment = state(name);
        DeploymentState.Plan target = deployment
                .rollbackTarget()
                .orElseThrow(() -> new ServeException(
                        Code.VERSION_MISSING,
                        "Deployment " + name
                                + " cannot be rolled back: it has no earlier version, or has already returned to it. Deploy the version that you want.",
                        null));
        long version = deployment.wanted().version();
        RetriedCalls.get(() -> controller.run(c -> c.rollBack(name, version)));
        return await(name, target.version(), "rolled back");
    }

    /** Rolls back this version. Returns false if another version is wanted by now, or the deployment is gone. */
    boolean withdraw(String name, long version) {
        Optional<DeploymentState.Plan> target = RetriedCalls.get(() -> controller.call(c -> c.state(name)))
                .filter(deployment -> deployment.wanted().version() == version)
                .flatMap(DeploymentState::rollbackTarget);
        if (target.isEmpty()) return false;
        RetriedCalls.get(() -> controller.run(c -> c.rollBack(name, version)));
        var _ = await(name, target.get().version(), "rolled back");
        return true;
    }

    private DeploymentState state(String name) {
        return RetriedCalls.get(() -> controller.call(c -> c.state(name)))
                .filter(deployment -> !deployment.removing())
                .orElseThrow(() -> new ServeException(
                        Code.DEPLOYMENT_UNKNOWN,
                        "No deployment has the name " + name + ". `mobula serve status` lists them.",
                        null));
    }

    /**
     * Waits until a version takes requests.
     *
     * @param verb names the change in errors, such as "deployed"
     */
    long await(String name, long version, String verb) {
        while (true) {
            switch (RetriedCalls.get(() -> controller.callAsync(c -> c.settled(version)))) {
                case DeployProgress.Serves(long table) -> {
                    return table;
                }
                case DeployProgress.Failed failed -> throw failure(name, verb, failed);
                case DeployProgress.Unknown() ->
                    throw new ServeException(
                            Code.DEPLOYMENT_SUPERSEDED,
                            "Deployment " + name + " was not " + verb
                                    + ": the change was lost when the controller's node failed. Try again.",
                            null);
                case DeployProgress.Pending() -> {}
            }
        }
    }

    /** A replica whose process does not start fails like one whose factory throws, but without an exception of its own. */
    private static String whyNotCreated(DeployProgress.Failed failed) {
        return failed.cause() instanceof ActorDiedException died
                        && died.code() == ErrorCode.ACTOR_CREATION_FAILED
                        && died.getCause() == null
                ? "a replica could not start: " + died.detail()
                : "its factory threw " + failed.detail();
    }

    static ServeException failure(String name, String verb, DeployProgress.Failed failed) {
        String what = "Deployment " + name + " was not " + verb + ": ";
        return switch (failed.reason()) {
            case Reason.FACTORY_FAILED ->
                new ServeException(
                        Code.DEPLOYMENT_FAILED,
                        what + whyNotCreated(failed)
                                + (failed.cause() instanceof OutOfMemoryError
                                        ? ". Each replica has its own copy of the model, and replicas on one node share the heap"
                                        : "")
                                + ". If an earlier version exists, it keeps serving.",
                        failed.cause());
            case Reason.NOT_READY_IN_TIME ->
                new ServeException(
                        Code.DEPLOYMENT_NOT_READY,
                        what + failed.detail()
                                + " in time. See with `mobula serve status` what they wait for, or raise"
                                + " deployTimeout.",
                        failed.cause());
            case Reason.ROLLED_BACK ->
                new ServeException(
                        Code.DEPLOYMENT_ROLLED_BACK,
                        what + "the new version was rolled back (" + failed.detail()
                                + "). The earlier version keeps serving.",
                        null);
            case Reason.SUPERSEDED, Reason.REMOVED ->
                new ServeException(Code.DEPLOYMENT_SUPERSEDED, what + failed.detail() + ".", failed.cause());
        };
    }
}
