package io.mobula.cli.control;

import io.mobula.api.spi.PrintableText;
import io.mobula.cli.FolderOption;
import io.mobula.cli.Subcommand;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.CommandFailed;
import io.mobula.cli.cluster.LocalNodes;
import io.mobula.cli.cluster.SupervisedNodes;
import io.mobula.cli.hosts.HostNodes;
import io.mobula.cli.hosts.Inventory;
import io.mobula.cli.job.Target;
import io.mobula.release.ThisRelease;
import io.mobula.report.ClusterStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mobula cluster upgrade}: restarts the nodes of {@code cluster up} one at a time, from the installation of this command. */
@Command(
        name = "upgrade",
        description = {
            "Move a running cluster of `cluster up` to this command's release, one node after another.",
            "",
            "Install the new release beside the old one, and run its `mobula`. Each node finishes or moves its work, and restarts from the new installation. "
                    + "If it does not come up, it returns to the old one, and the command stops. Run the command again to continue, or run the old `mobula` to go back. "
                    + "Once the cluster's protocol version has risen, you can go back only with a backup from before the upgrade. "
                    + "For a cluster of `cluster up --hosts`, the command first copies the release to the hosts."
        },
        footer = {"", "Exit codes: 0 all nodes were upgraded, 1 a node was not upgraded, 2 wrong usage."})
public final class UpgradeCommand extends Subcommand implements Callable<Integer> {
    /** Time for a node that is on its way back, and for the rise of the protocol version. */
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(30);

    @Mixin
    private FolderOption dir;

    @Option(
            names = "--deadline",
            paramLabel = "TIME",
            defaultValue = "60s",
            converter = TimeOption.class,
            description = "Longest time for each node to finish or move its work. Default: ${DEFAULT-VALUE}.")
    private Duration deadline;

    @Override
    public Integer call() throws InterruptedException {
        ClusterFolder folder = dir.folder();
        Optional<Inventory> hosts = folder.hostsAddress().flatMap(_ -> Inventory.read(folder));
        if (hosts.isPresent()) {
            try (var nodes = new HostNodes(folder, hosts.get(), console)) {
                upgradeAll(nodes);
            }
        } else if (upgradeAll(new LocalNodes(folder))) {
            console.line(
                    "Keep the installation that started the cluster until `mobula cluster down`: the supervisor runs from it.");
        }
        return 0;
    }

    /** Returns whether a node needed the upgrade. */
    private boolean upgradeAll(SupervisedNodes supervised) throws InterruptedException {
        Target target = dir.folder().target(supervised.address());
        var restart = new RollingRestart(
                control(), services.status().get(), services.actors().get(), target, console);
        requireProtocol(restart.report());
        requireNoOldDrivers(services.status().get().status(target));
        List<ClusterStatus.Node> nodes = awaitWhole(supervised, restart, "no node was upgraded");
        supervised.install();
        var due = new ArrayList<String>();
        for (ClusterStatus.Node node : nodes)
            if (supervised.names().contains(node.name()) && !supervised.isUpgraded(node.name())) due.add(node.name());
        for (String name : due) {
            var _ = awaitWhole(supervised, restart, "the upgrade has stopped before " + name);
            restart.progress("Upgrading " + name);
            upgrade(restart, name, supervised);
            console.line("  %s runs release %s (%d of %d)"
                    .formatted(name, ThisRelease.name(), due.indexOf(name) + 1, due.size()));
        }
        requireNoOthers(supervised, nodes);
        console.line("All nodes %s release %s from this installation. The cluster speaks protocol version %d."
                .formatted(due.isEmpty() ? "already run" : "run", ThisRelease.name(), awaitRise(restart)));
        return !due.isEmpty();
    }

    static void requireProtocol(ControlReport report) {
        if (report.protocol() > ThisRelease.newestProtocol())
            throw new CommandFailed(
                    "The cluster speaks protocol version %d, so it cannot go back to release %s, which speaks at most version %d. To go back, restore a backup from before its upgrade."
                            .formatted(report.protocol(), ThisRelease.name(), ThisRelease.newestProtocol()));
        if (report.protocol() < ThisRelease.oldestProtocol())
            throw new CommandFailed(
                    "The cluster speaks protocol version %d, and release %s needs at least version %d. First upgrade to a release in between, or run `mobula cluster down`, then `mobula cluster up`."
                            .formatted(report.protocol(), ThisRelease.name(), ThisRelease.oldestProtocol()));
    }

    static void requireNoOldDrivers(ClusterStatus status) {
        String old = status.drivers().stream()
                .filter(driver -> driver.protocol() < ThisRelease.oldestProtocol())
                .map(driver -> driver.name() + " (" + driver.id() + ")")
                .collect(Collectors.joining(", "));
        if (!old.isEmpty())
            throw new CommandFailed(
                    "These programs are too old for release %s and would lose their session, so no node was upgraded: %s. Restart them with the release of the nodes, then run the command again."
                            .formatted(ThisRelease.name(), PrintableText.of(old)));
    }

    /** Waits until all nodes answer and all replicas are up to date, so that one node can be spared. Returns the nodes in order. */
    private static List<ClusterStatus.Node> awaitWhole(
            SupervisedNodes supervised, RollingRestart restart, String otherwise) throws InterruptedException {
        long end = System.nanoTime() + WAIT_LIMIT.toNanos();
        while (true) {
            List<ClusterStatus.Node> nodes = restart.order();
            Optional<String> missing = supervised.names().stream()
                    .filter(name -> nodes.stream().noneMatch(node -> node.name().equals(name)))
                    .findFirst();
            if (missing.isEmpty() && restart.report().isWhole()) return nodes;
            if (System.nanoTime() - end > 0)
                throw new CommandFailed(missing.map(name -> name + " does not answer")
                                .orElse("A replica of the control log is away or behind")
                        + ", so " + otherwise
                        + ". Check `mobula status` and `mobula cluster control status`, then run the command again.");
            StatusPoller.pause();
        }
    }

    private void upgrade(RollingRestart restart, String name, SupervisedNodes supervised) throws InterruptedException {
        supervised.request(name);
        try {
            var _ = restart.restart(name, deadline);
        } finally {
            supervised.withdraw(name);
        }
        if (!supervised.isUpgraded(name))
            throw new CommandFailed(
                    "%s did not come up with release %s, and runs from its earlier installation again. No further node was upgraded. Its log in %s says why; fix that, then run the command again."
                            .formatted(name, ThisRelease.name(), supervised.logs(name)));
    }

    /** Nodes that joined by themselves, such as those of the autoscaler, keep the cluster at their protocol version. */
    private static void requireNoOthers(SupervisedNodes supervised, List<ClusterStatus.Node> nodes) {
        String others = nodes.stream()
                .filter(node -> !supervised.names().contains(node.name())
                        && !node.release().equals(ThisRelease.name()))
                .map(ClusterStatus.Node::name)
                .collect(Collectors.joining(", "));
        if (!others.isEmpty())
            throw new CommandFailed(
                    "These nodes were not started by `mobula cluster up`, and still run another release: %s. Drain them, and start them with release %s."
                            .formatted(PrintableText.of(others), ThisRelease.name()));
    }

    private static int awaitRise(RollingRestart restart) throws InterruptedException {
        long end = System.nanoTime() + WAIT_LIMIT.toNanos();
        while (true) {
            int protocol = restart.report().protocol();
            if (protocol >= ThisRelease.newestProtocol() || System.nanoTime() - end > 0) return protocol;
            StatusPoller.pause();
        }
    }
}
