package io.mobula.spring;

import io.mobula.api.Cluster;
import io.mobula.api.Mobula;
import io.mobula.api.spi.Providers;
import java.util.Optional;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Is up while the session takes work. It runs no task, because a busy cluster is still healthy. */
record MobulaHealthIndicator(Mobula mobula) implements HealthIndicator {
    @Override
    public Health health() {
        Optional<String> end = Providers.get().endReason(mobula);
        if (end.isPresent())
            return Health.down().withDetail("reason", end.get()).build();
        Cluster cluster = mobula.cluster();
        return Health.up()
                .withDetail("nodes", cluster.nodes().size())
                .withDetail("draining", cluster.draining().size())
                .build();
    }
}
