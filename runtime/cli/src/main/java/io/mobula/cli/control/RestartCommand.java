package io.mobula.cli.control;

import io.mobula.cli.TargetedCommand;
import io.mobula.report.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mobula cluster restart --rolling}: restarts the nodes one at a time. */
@Command(
        name = "restart",
        description = {
            "Restart all nodes one after another, while the cluster keeps working.",
            "",
            "Each node finishes its work or moves it to other nodes, stops, and is started again by its supervisor. The next node follows when this one has joined and its actors live again. "
                    + "If a node cannot finish or move its work before the deadline, it keeps running, and the command stops there."
        },
        footer = {"", "Exit codes: 0 all nodes were restarted, 1 a node could not be restarted, 2 wrong usage."})
public final class RestartCommand extends TargetedCommand {
    @Option(
            names = "--rolling",
            description = "Required without --node. Confirms that the nodes restart one after another.")
    private boolean rolling;

    @Option(names = "--node", paramLabel = "NODE", description = "Restart only this node.")
    private Optional<String> only = Optional.empty();

    @Option(
            names = "--deadline",
            paramLabel = "TIME",
            defaultValue = "60s",
            converter = TimeOption.class,
            description = "Longest time for each node to finish or move its work. Default: ${DEFAULT-VALUE}.")
    private Duration deadline;

    @Override
    public Integer call() throws InterruptedException {
        if (!rolling && only.isEmpty())
            throw misused(
                    "Add --rolling to restart the nodes one after another. To restart all at once, run `mobula cluster down`, then `mobula cluster up`.");
        var restart = new RollingRestart(
                control(), services.status().get(), services.actors().get(), cluster.target(), console);
        List<ClusterStatus.Node> nodes = restart.order();
        if (only.isPresent())
            nodes = List.of(new StatusPoller(services.status().get(), cluster.target()).require(only.get()));
        for (ClusterStatus.Node node : nodes) {
            restart.progress("Restarting " + node.name());
            restart.restart(node.name(), deadline);
            console.line("  %s is back (%d of %d)".formatted(node.name(), nodes.indexOf(node) + 1, nodes.size()));
        }
        if (only.isEmpty()) console.line("All nodes were restarted.");
        return 0;
    }
}
