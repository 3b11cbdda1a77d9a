package io.mobula.cluster;

import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.Providers;
import io.mobula.session.ExplicitHoldsContract;

class ExplicitHoldsProcessIT extends ExplicitHoldsContract {
    private final LocalCluster cluster;

    ExplicitHoldsProcessIT(LocalCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    protected Mobula open() {
        return Providers.get().connectWithStore(cluster.options(), Bytes.mebi(64));
    }
}
