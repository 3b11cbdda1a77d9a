package io.mobula.services;

import io.mobula.attach.client.MemoryClient;
import io.mobula.cli.MemorySource;
import io.mobula.cli.job.Target;
import io.mobula.report.ClusterMemory;
import java.time.Duration;

/** Carries out {@code mobula memory}. */
public final class MemoryService implements MemorySource {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Override
    public ClusterMemory memory(Target target, int top) {
        return new MemoryClient(TIMEOUT, top).memory(NodeChoice.of(target), Accesses.of(target));
    }
}
