package io.mobula.serve;

import io.mobula.serve.core.FleetEffect;
import io.mobula.serve.core.FleetEffect.Reason;
import org.jspecify.annotations.Nullable;

/** The controller's answer to a client that waits for a deploy. */
sealed interface DeployProgress {
    /** The deploy is still running: ask again. */
    record Pending() implements DeployProgress {}

    /**
     * All replicas are ready.
     *
     * @param table the version of a routing table that contains the deployment
     */
    record Serves(long table) implements DeployProgress {}

    /**
     * The deploy has failed.
     *
     * @param cause the exception of the user's factory; null if the reason is another one
     */
    record Failed(Reason reason, String detail, @Nullable Throwable cause) implements DeployProgress {}

    /** The controller does not know this deploy, because it lost its state or the deploy ended long ago. */
    record Unknown() implements DeployProgress {}

    /** @param cause the exception of the version's factory, if it has thrown one */
    static DeployProgress of(FleetEffect.Settlement settlement, long table, @Nullable Throwable cause) {
        return switch (settlement) {
            case FleetEffect.Settlement.Serves() -> new Serves(table);
            case FleetEffect.Settlement.Failed(FleetEffect.Reason reason, String detail) ->
                new Failed(reason, detail, reason == FleetEffect.Reason.FACTORY_FAILED ? cause : null);
        };
    }
}
