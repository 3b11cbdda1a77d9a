package io.mobula.tune.setup;

import io.mobula.api.Mobula;
import io.mobula.tune.SweepException;
import io.mobula.tune.Trainable;
import io.mobula.tune.core.SweepRules;
import org.jspecify.annotations.Nullable;

/** The arguments with which a sweep was started. */
public record SweepSetup<C, M>(Mobula mobula, String name, Trainable<C, M> trainable, Options<C, M> options) {
    public ConcurrencyLimit limit() {
        return new ConcurrencyLimit(mobula.cluster(), options.resources, options.concurrency);
    }

    public SweepRules rules(Proposals<C, M> proposals) {
        return options.rules(proposals, limit().now());
    }

    public SweepException lost(String why, @Nullable Throwable cause) {
        return options.access.exception(
                SweepException.Code.SWEEP_LOST,
                name,
                "cannot continue here: " + why + ". Start it again with resume()",
                cause);
    }
}
