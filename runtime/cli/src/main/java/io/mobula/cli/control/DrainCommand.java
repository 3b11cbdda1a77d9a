package io.mobula.cli.control;

import io.mobula.api.spi.PrintableText;
import io.mobula.cli.TargetedCommand;
import io.mobula.report.ClusterStatus;
import io.mobula.system.CommandFailed;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mobula drain}: lets a node finish its work and leave the cluster. */
@Command(
        name = "drain",
        description = {
            "Move the work off a node, then stop it.",
            "",
            "The node takes no new work. Tasks that wait there move to other nodes, and running tasks may finish."
                    + " Actors that may be restarted move to other nodes, and so do objects. Then the node stops. If"
                    + " the deadline passes first, the node stops anyway, and the command prints what was lost."
        },
        footer = {
            "",
            "Examples:",
            "",
            "  mobula drain node-2",
            "  mobula drain node-2 --deadline 10m",
            "  mobula drain node-2 --undo",
            "",
            "Exit codes: 0 the node stopped and nothing was lost, 1 something was lost or the node was not drained, 2 wrong usage."
        })
public final class DrainCommand extends TargetedCommand {
    @Parameters(paramLabel = "NODE", description = "Name of the node.")
    private String node;

    @Option(
            names = "--deadline",
            paramLabel = "TIME",
            defaultValue = "60s",
            converter = TimeOption.class,
            description = "Longest time to wait for the node's work, such as 10m. Default: ${DEFAULT-VALUE}.")
    private Duration deadline;

    @Option(names = "--undo", description = "Cancel the drain of a node that still runs: it takes new work again.")
    private boolean undo;

    @Override
    public Integer call() throws InterruptedException {
        if (undo && spec.commandLine().getParseResult().hasMatchedOption("--deadline"))
            throw misused("--undo takes effect at once. Leave --deadline out.");
        var poller = new StatusPoller(services.status().get(), cluster.target());
        ClusterStatus.Node before = poller.require(node);
        if (undo) {
            control().undrain(cluster.target(), node);
            console.line("%s takes new work again.".formatted(node));
            return 0;
        }
        long began = System.nanoTime();
        control().drain(cluster.target(), node, ControlSource.Aim.LEAVE, deadline);
        Optional<String> waitsFor = follow(poller, before);
        boolean late = System.nanoTime() - began
                >= deadline.toNanos(); // before its deadline, a node leaves only when nothing is left
        if (late && waitsFor.filter(what -> !what.equals("nothing")).isPresent()) {
            console.failure("%s has left the cluster at its deadline. Lost: %s.".formatted(node, waitsFor.get()));
            return 1;
        }
        console.line("%s has left the cluster.".formatted(node));
        return 0;
    }

    /** Prints what the node waits for until it has left; returns the last of these texts. */
    private Optional<String> follow(StatusPoller poller, ClusterStatus.Node before) throws InterruptedException {
        Optional<String> said = Optional.empty();
        Optional<String> last = Optional.empty();
        boolean seen = false;
        while (true) {
            Optional<ClusterStatus.Node> now = poller.node(node);
            if (now.isEmpty()) return last;
            if (now.get().incarnation() != before.incarnation())
                throw new CommandFailed(
                        "%s ended and was restarted during the drain, so it takes new work again. To drain it, run `mobula drain %s` again."
                                .formatted(node, node));
            boolean answers = now.get().uptimeMillis() > 0;
            String leaving = now.get().leaving();
            if (answers && seen && leaving.isEmpty())
                throw new CommandFailed(
                        "Another command has cancelled the drain of %s, so it takes new work again.".formatted(node));
            if (!leaving.isEmpty()) {
                seen = true;
                last = Optional.of(leaving);
                if (!last.equals(said) && !leaving.equals("nothing"))
                    console.line("  " + PrintableText.of("%s waits for %s".formatted(node, leaving)));
                said = last;
            }
            StatusPoller.pause();
        }
    }
}
