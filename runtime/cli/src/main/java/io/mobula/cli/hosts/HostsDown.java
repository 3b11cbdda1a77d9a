package io.mobula.cli.hosts;

import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.text.Console;
import io.mobula.discovery.Inventory;
import io.mobula.report.Counts;
import io.mobula.system.CommandFailed;
import java.util.List;

/** Carries out {@code mobula cluster down} for a cluster on hosts. The nodes' data stays on the hosts. */
public record HostsDown(ClusterFolder folder, Inventory inventory, Console console) {
    public void stopAll() throws InterruptedException {
        try (var group = new HostGroup(folder, HostEntry.allOf(inventory))) {
            stop(group);
            // If no host was reached, the cluster probably runs on, and programs must not turn to an embedded node.
            if (!group.healthy().isEmpty()) LocalAccess.close(folder);
            group.requireNoFailure(
                    "Nodes may still run on these hosts, but on no other. Fix the cause, then run the command again.");
        }
        console.line("The cluster has stopped (%s)."
                .formatted(Counts.of(inventory.hosts().size(), "node")));
    }

    /** Stops the nodes of these hosts and forgets them. It also forgets a host that does not answer, which may be lost. */
    public void remove(List<HostEntry> hosts) throws InterruptedException {
        List<String> names = hosts.stream().map(HostEntry::name).toList();
        try (var group =
                new HostGroup(folder, names.stream().map(this::removable).toList())) {
            stop(group);
            group.each("log out", HostShell::logOut);
            Inventory rest = inventory.without(names);
            rest.write(folder);
            if (folder.hostsAddress().isPresent()) LocalAccess.saveAddress(folder, rest);
            console.line("Removed %s from the cluster's hosts.".formatted(String.join(", ", names)));
            group.requireNoFailure("If `mobula status` still shows such a node, stop it with `mobula drain`.");
        }
    }

    private HostEntry removable(String name) {
        if (inventory.control().contains(name))
            throw new CommandFailed(
                    "%s is a control node. First replace it: `mobula cluster control add NODE --instead-of %s`."
                            .formatted(name, name));
        return inventory
                .find(name)
                .map(HostEntry::of)
                .orElseThrow(() -> new CommandFailed("The cluster has no host %s. Its hosts are %s."
                        .formatted(name, String.join(", ", inventory.names()))));
    }

    private static void stop(HostGroup group) throws InterruptedException {
        group.logIn();
        group.each("stop the node", HostShell::stopNode);
        group.each("remove the node from the crontab", host -> host.run(List.of("at_boot", "no")));
    }
}
