package io.mobula.cli.control;

import io.mobula.api.spi.PrintableText;
import io.mobula.cli.StatusSource;
import io.mobula.cli.job.ActorSource;
import io.mobula.cli.job.Target;
import io.mobula.cli.text.Console;
import io.mobula.report.ClusterStatus;
import io.mobula.system.CommandFailed;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Restarts the nodes of a working cluster, one at a time. */
final class RollingRestart {
    private static final Duration RETURN_LIMIT = Duration.ofSeconds(90);

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
    private static final String REMEDIES = """

              Tasks and submitted jobs: give them a longer --deadline, or end the job with `mobula stop`.
              Replicas of a deployment: they need CPUs and heap on another node; `mobula events` shows why one did not start.
              Other actors: they move only if they were started with maxRestarts; otherwise end them first.
            Then run the command again.""";

    private final ControlSource control;
    private final ActorSource actors;
    private final StatusPoller poller;
    private final Console console;

    RollingRestart(ControlSource control, StatusSource status, ActorSource actors, Target target, Console console) {
        this.control = control;
        this.actors = actors;
        this.poller = new StatusPoller(status, target);
        this.console = console;
    }

    /** The nodes in the order of their restart. The leader of the control log comes last, so that the log changes its leader only once. */
    List<ClusterStatus.Node> order() {
        List<ClusterStatus.Node> nodes = poller.status().nodes();
        if (nodes.size() == 1)
            throw new CommandFailed(
                    "The cluster has only one node, so nothing could run while it restarts. Add another node, or run `mobula cluster down`, then `mobula cluster up`.");
        String leader = control.report(poller.anyNode()).leader();
        return nodes.stream()
                .sorted(Comparator.comparing(node -> node.name().equals(leader)))
                .toList();
    }

    /**
     * Restarts a node, and waits until its replica is up to date and its actors live again.
     *
     * @param deadline the time for the node to finish or move its work
     */
    void restart(String name, Duration deadline) throws InterruptedException {
        ClusterStatus.Node before = poller.require(name);
        var returning = ReturningActors.on(name, actors.actors(poller.otherNode(name)));
        long drainEnd = System.nanoTime() + deadline.toNanos();
        control.drain(poller.otherNode(name), name, ControlSource.Aim.RESTART, deadline);
        long end = System.nanoTime() + deadline.plus(RETURN_LIMIT).toNanos();
        String last = "";
        boolean seen = false;
        long reportedNanos = System.nanoTime();
        while (true) {
            Optional<ClusterStatus.Node> now = poller.node(name);
            boolean answers = now.isPresent() && now.get().uptimeMillis() > 0;
            if (answers && now.get().incarnation() > before.incarnation()) break;
            // Before the deadline, a node that names nothing to wait for is about to stop.
            if (answers && seen && now.get().leaving().isEmpty() && System.nanoTime() > drainEnd)
                throw new CommandFailed(
                        "%s was not restarted and takes work again: after %d s it still had %s. No further node was restarted.%s"
                                .formatted(name, deadline.toSeconds(), PrintableText.of(last), REMEDIES));
            if (answers && !now.get().leaving().isEmpty()) {
                seen = true;
                last = now.get().leaving();
                if (System.nanoTime() - reportedNanos >= REPORT_INTERVAL.toNanos()) {
                    progress(name + " waits for " + PrintableText.of(last));
                    reportedNanos = System.nanoTime();
                }
            }
            failAfter(end, name, "has not joined the cluster again");
            StatusPoller.pause();
        }
        while (!control.report(poller.otherNode(name)).isWhole()) {
            failAfter(end, name, "has joined the cluster again, but its replica of the control log is still behind");
            StatusPoller.pause();
        }
        while (true) {
            Optional<String> missing = returning.missing(actors.actors(poller.otherNode(name)));
            if (missing.isEmpty()) return;
            failAfter(
                    end, name, "is back, but its actor " + PrintableText.of(missing.get()) + " has not started again");
            StatusPoller.pause();
        }
    }

    void progress(String text) {
        console.err().println("  " + text);
        console.err().flush();
    }

    private static void failAfter(long end, String name, String state) {
        if (System.nanoTime() > end)
            throw new CommandFailed("%s %s. To see why, read its log: `mobula logs %s`.".formatted(name, state, name));
    }
}
