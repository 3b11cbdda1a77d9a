package io.mobula.data.pool;

import io.mobula.api.ActorFactory;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.data.plan.Pool;
import java.util.Map;

/** The description of a pool. */
public record ActorSet(ActorFactory<?> factory, PoolSize size, Map<String, Double> resources) implements Pool {
    /** Failure: {@code TABLE_POOL_TOO_LARGE}. */
    int count(Mobula mobula) {
        return size.on(mobula.cluster().nodes(), new Resources(resources));
    }

    @Override
    public Workers start(Mobula mobula) {
        return new RunningPool(mobula, this);
    }
}
