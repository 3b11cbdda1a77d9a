package io.mobula.data.pool;

import io.mobula.api.ActorFactory;
import io.mobula.api.Cluster;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.data.plan.Pool;
import java.util.Map;

/** The description of a pool. */
public record ActorSet(ActorFactory<?> factory, PoolSize size, Map<String, Double> resources) implements Pool {
    /** Failure: {@code TABLE_POOL_TOO_LARGE}. */
    int count(Mobula mobula) {
        var each = new Resources(resources);
        Cluster cluster = mobula.cluster();
        return size.on(
                cluster.nodes().stream()
                        .filter(node -> cluster.matches(node, each))
                        .toList(),
                each);
    }

    @Override
    public Workers start(Mobula mobula) {
        return new RunningPool(mobula, this);
    }
}
