package io.mobula.cli.hosts;

import io.mobula.cli.cluster.UpgradeRequest;
import io.mobula.cli.text.Console;
import io.mobula.discovery.Inventory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The steps of {@code mobula cluster upgrade} that come before the start, for a cluster on hosts.
 *
 * <p>It keeps no record of its progress. Each start names its installation in the host's folder before the node runs. So
 * while that names another installation, this one has not changed the host's data. All such nodes stop before the first
 * is saved, so their backups fit together.
 */
public record HostsUpgrade(UpgradeRequest request, Inventory inventory, Console console) {
    private static final String UNCHANGED =
            "Fix the cause, then run the command again. Or run `mobula cluster up` with the old installation.";

    /** Copies this installation to all hosts. Then stops and saves the nodes that another one has started last. */
    public void stopAndBackUp() throws InterruptedException {
        boolean saves = request.backup() == UpgradeRequest.Backup.SAVE;
        var settings = new HostSettings(request.folder(), request.settings());
        settings.requireNoOtherPorts(inventory.ports());
        if (saves && settings.movesData()) throw UpgradeRequest.cannotBackUp("node.data-dir or durable.folder");
        try (var group = new HostGroup(request.folder(), HostEntry.allOf(inventory))) {
            Set<HostShell> outdated = install(group);
            if (!outdated.isEmpty()) console.line("Stopping the nodes.");
            group.each("stop the node", host -> {
                if (outdated.contains(host)) host.stopNode();
            });
            group.requireNoFailure(UNCHANGED);
            if (!saves) return;
            String file = UpgradeRequest.newBackupName() + ".tar.gz";
            group.each("save a backup", host -> {
                if (outdated.contains(host)) host.run(List.of("back_up", file));
            });
            group.requireNoFailure(UNCHANGED);
            if (!outdated.isEmpty()) console.line("Each host has saved backups/" + file + " in its folder.");
        }
        console.line("To go back, run `mobula cluster down`. Then run this in the folder of each host:");
        console.line("  mv data data-upgraded && tar -xzf backups/NEWEST_FILE");
        console.line("Then run `mobula cluster up` with the old installation.");
    }

    /** Returns the hosts whose node runs from another installation, or has done so last. */
    private Set<HostShell> install(HostGroup group) throws InterruptedException {
        Set<HostShell> outdated = ConcurrentHashMap.newKeySet();
        var installer = new Installer(console);
        group.logIn();
        group.each("copy Mobula", host -> {
            HostFacts facts = host.inspect();
            facts.requireFitForNode();
            Installer.Plan plan = installer.plan(host, facts);
            installer.install(host, plan);
            if (!facts.installation().equals(Optional.of(plan.installation()))) outdated.add(host);
        });
        group.requireNoFailure(
                "No node was stopped. Fix the cause, then run the command again. `mobula cluster down --hosts HOST` removes a host that is lost.");
        return outdated;
    }
}
