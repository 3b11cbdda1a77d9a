package io.mobula.serve.core;

import io.mobula.api.spi.rule.Step;
import io.mobula.serve.core.FleetEffect.Reason;
import io.mobula.serve.core.FleetEffect.Settle;
import io.mobula.serve.core.FleetEffect.Settlement;

/** The way in which the rollout of a version has ended. */
public sealed interface RolloutEnd {
    /** The version has replaced the earlier one, and no error limit holds for it any more. */
    record Passed() implements RolloutEnd {}

    /** The controller has given up the version. */
    record Failed(Reason reason, String detail) implements RolloutEnd {}

    /** A user has rolled the version back, deployed another one, or removed the deployment. */
    record Withdrawn() implements RolloutEnd {}

    /** Finds out how the rollout of the wanted version has ended, given the event and the step that have ended it. */
    static RolloutEnd of(DeploymentState before, FleetEvent event, Step<FleetState, FleetEffect> step) {
        long version = before.wanted().version();
        if (event instanceof FleetEvent.RollbackAsked rollback)
            return rollback.isByUser() ? new Withdrawn() : new Failed(Reason.ROLLED_BACK, rollback.reason());
        for (FleetEffect effect : step.effects()) {
            if (!(effect instanceof Settle settle) || settle.version() != version) continue;
            if (!(settle.settlement() instanceof Settlement.Failed(Reason reason, String detail))) return new Passed();
            return reason == Reason.SUPERSEDED || reason == Reason.REMOVED
                    ? new Withdrawn()
                    : new Failed(reason, detail);
        }
        return before.updating() ? new Withdrawn() : new Passed();
    }
}
