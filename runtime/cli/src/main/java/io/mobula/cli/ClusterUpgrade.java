package io.mobula.cli;

import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.LastOptions;
import io.mobula.cli.cluster.LocalUpgrade;
import io.mobula.cli.cluster.UpgradeRequest;
import io.mobula.cli.control.TimeOption;
import io.mobula.cli.hosts.HostsUpgrade;
import io.mobula.discovery.Inventory;
import io.mobula.release.ThisRelease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Needs only files and signals until the start, because nodes of another version refuse this command (ADR 40). */
@Command(
        name = "upgrade",
        description = {
            "Move a cluster of `cluster up` to this command's release.",
            "",
            "Install the new release, and run its `mobula`. The command stops all nodes, saves a backup, and starts the"
                    + " nodes from this installation with the options of their last start. Hosts get the release before"
                    + " any node stops. Runs, deployments and actors by key continue. Running programs and submitted"
                    + " jobs end.",
            "",
            "If the command fails or is killed, run it again. It says how to go back."
        },
        footer = {"", "Exit codes: 0 the cluster runs this release, 1 the upgrade is unfinished, 2 wrong usage."})
final class ClusterUpgrade extends Subcommand implements Callable<Integer> {
    @Mixin
    private FolderOption folder;

    @Option(names = "--no-backup", description = "Save no backup, because you have one.")
    private boolean skipsBackup;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "As for `cluster up`.")
    private List<String> overrides = List.of();

    @Option(names = "--unset", paramLabel = "KEY", description = "As for `cluster up`.")
    private List<String> unset = List.of();

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = TimeOption.class,
            description = "As for `cluster up`. Default: 2m.")
    private Optional<Duration> wait = Optional.empty();

    @Override
    public Integer call() throws InterruptedException {
        ClusterFolder chosen = folder.folder();
        var request = new UpgradeRequest(
                chosen,
                new LastOptions(chosen).allSettings(overrides, unset),
                skipsBackup ? UpgradeRequest.Backup.SKIP : UpgradeRequest.Backup.SAVE);
        Optional<Inventory> hosts = Inventory.read(chosen);
        if (hosts.isPresent()) {
            new HostsUpgrade(request, hosts.get(), console).stopAndBackUp();
            start(chosen);
        } else {
            var local = new LocalUpgrade(request, console);
            local.stopAndBackUp();
            if (!local.awaitStartUnderWay()) start(chosen);
        }
        console.line("The cluster runs release %s from this installation.".formatted(ThisRelease.name()));
        return Main.OK;
    }

    private void start(ClusterFolder chosen) throws InterruptedException {
        var arguments = new ArrayList<>(List.of("--dir=" + chosen.dir()));
        overrides.forEach(setting -> arguments.add("--set=" + setting));
        unset.forEach(key -> arguments.add("--unset=" + key));
        wait.ifPresent(limit -> arguments.add("--wait=" + limit.toMillis() + "ms"));
        CommandLine up = Objects.requireNonNull(spec.parent().subcommands().get("up"));
        up.parseArgs(arguments.toArray(String[]::new));
        var _ = up.<ClusterUp>getCommand().call();
    }
}
