package io.mobula.cli;

import io.mobula.cli.job.Target;
import io.mobula.discovery.Inventory;
import io.mobula.report.ClusterStatus;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "status",
        description = {
            "Show the nodes of a cluster and the programs that are connected to it.",
            "",
            "Shows for each node its CPUs, object store and tasks, and what waits for free resources and why. Asks the node at ADDRESS, with the token from MOBULA_TOKEN or DIR/token."
        })
final class StatusCommand extends ProjectTargetedCommand {
    @Option(names = "--json", description = "Print JSON instead of tables.")
    private boolean json;

    @Override
    public Integer call() {
        Target target = cluster.target();
        ClusterStatus status = services.status().get().status(target);
        if (cluster.folder().hostsAddress().equals(Optional.of(target.address()))) {
            Optional<Inventory> hosts = Inventory.read(cluster.folder());
            if (hosts.isPresent()) status = hosts.get().addMissing(status);
        }
        if (json) {
            printJson(status);
        } else {
            StatusReport.print(status, console);
        }
        return Main.OK;
    }
}
