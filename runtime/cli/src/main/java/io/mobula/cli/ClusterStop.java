package io.mobula.cli;

import io.mobula.cli.cluster.ClusterDown;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.hosts.HostEntry;
import io.mobula.cli.hosts.HostsDown;
import io.mobula.cli.slurm.SlurmFolder;
import io.mobula.discovery.Inventory;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "down",
        description = {
            "Stop the cluster that was started with `mobula cluster up`.",
            "",
            "Stops all nodes and returns when they have ended. The cluster's data stays in DIR or on its hosts, and the next `mobula cluster up` continues with it."
        })
final class ClusterStop extends Subcommand implements Callable<Integer> {
    @Mixin
    private FolderOption folder;

    @Option(
            names = "--hosts",
            paramLabel = "HOSTS",
            description =
                    "Stop only the nodes of these hosts, separated by commas, and remove the hosts from the cluster. Run `mobula drain` first to move their work.")
    private Optional<String> hosts = Optional.empty();

    @Override
    public Integer call() throws InterruptedException {
        ClusterFolder chosen = folder.folder();
        Optional<HostsDown> onHosts =
                Inventory.read(chosen).map(inventory -> new HostsDown(chosen, inventory, console));
        if (hosts.isPresent()) {
            onHosts.orElseThrow(
                            () -> misused(chosen.dir() + " has no cluster on hosts. Leave out --hosts, or pass --dir."))
                    .remove(HostEntry.parseAll(hosts.get()));
        } else if (onHosts.isPresent()) {
            onHosts.get().stopAll();
        } else {
            new SlurmFolder(chosen).requireNoJob();
            ClusterDown.stop(chosen, console);
        }
        return Main.OK;
    }
}
