package io.mobula.cli.slurm;

import io.mobula.api.resource.NodeProvider;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.discovery.Slurm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Provides nodes as jobs of Slurm, for a cluster that {@code mobula slurm} runs. */
public final class SlurmNodeProvider implements NodeProvider {
    @Override
    public String name() {
        return "slurm";
    }

    /** A job that is cancelled loses its place in the queue. */
    @Override
    public Duration joinTimeout() {
        return Duration.ofDays(7);
    }

    @Override
    public Pool open(Path folder, Map<String, String> settings) throws IOException {
        return new JobPool(Slurm.ofThisProcess(), new ClusterFolder(folder), JobRequest.of(settings));
    }
}
