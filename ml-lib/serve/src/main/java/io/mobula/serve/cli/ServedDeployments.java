package io.mobula.serve.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.command.DeploymentList;
import io.mobula.serve.Serve;
import io.mobula.serve.ServeStatus.DeploymentStatus;
import java.util.List;

/** The deployments, as {@code mobula runs} lists them. */
public final class ServedDeployments implements DeploymentList {
    /** For the service loader. */
    public ServedDeployments() {}

    @Override
    public List<Entry> list(Mobula mobula) {
        return Serve.status(mobula).stream()
                .flatMap(status -> status.deployments().stream())
                .map(ServedDeployments::entry)
                .toList();
    }

    private static Entry entry(DeploymentStatus status) {
        long ready = status.replicas().stream()
                .filter(replica -> replica.state().equals("READY"))
                .count();
        return new Entry(
                status.name(),
                status.state(),
                "version " + status.targetVersion() + ", " + ready + "/" + status.targetReplicas() + " replicas");
    }
}
