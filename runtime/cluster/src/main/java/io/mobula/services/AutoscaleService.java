package io.mobula.services;

import io.mobula.api.resource.NodeProvider;
import io.mobula.autoscale.Autoscaler;
import io.mobula.autoscale.RemoteCluster;
import io.mobula.cli.AutoscalerFactory;
import io.mobula.cli.job.Target;
import io.mobula.core.control.OfferLeases;
import io.mobula.system.Threads;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Carries out {@code mobula autoscale}. */
public final class AutoscaleService implements AutoscalerFactory {
    private static final int RENEWALS_PER_LEASE = 5;

    @Override
    public Rounds create(Target target, NodeProvider.Pool pool, Limits limits, Consumer<String> log) {
        var autoscaler =
                new Autoscaler(limits, new RemoteCluster(() -> NodeChoice.of(target), Accesses.of(target)), pool, log);
        var _ = Threads.scheduler("mobula-offers")
                .scheduleWithFixedDelay(
                        autoscaler::renewOffers, 0, OfferLeases.LEASE_NANOS / RENEWALS_PER_LEASE, TimeUnit.NANOSECONDS);
        return autoscaler;
    }
}
