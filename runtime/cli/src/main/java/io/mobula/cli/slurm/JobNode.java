package io.mobula.cli.slurm;

import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.JvmCommand;
import io.mobula.cli.cluster.NodeGroup;
import io.mobula.cli.cluster.StopSignal;
import io.mobula.discovery.Contact;
import io.mobula.discovery.FolderClaim;
import io.mobula.discovery.Slurm;
import io.mobula.system.CommandFailed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The process of a job that the autoscaler has submitted. It runs one node for as long as the cluster runs. */
public final class JobNode {
    private static final Duration ASK_EVERY = Duration.ofMinutes(1);

    private JobNode() {}

    static List<String> command(ClusterFolder folder, FolderClaim claim, String node) {
        return JvmCommand.small()
                .running(
                        JobNode.class.getName(),
                        List.of(folder.dir().toString(), Integer.toString(claim.number()), node));
    }

    public static void main(String[] arguments) throws InterruptedException {
        Slurm slurm = Slurm.ofThisProcess();
        var folder = new ClusterFolder(Path.of(arguments[0]));
        var claim = new FolderClaim(slurm, folder, Integer.parseInt(arguments[1]));
        String node = arguments[2];
        Consumer<String> log = System.err::println;
        try (var stop = new StopSignal();
                var nodes = new NodeGroup(folder, log)) {
            Contact contact = claim.contact()
                    .orElseThrow(() -> new CommandFailed("The cluster has ended while this job waited."));
            List<String> command = new NodeSettings(folder, contact.overrides())
                    .prepare(node, Share.ofOwnJob(slurm).getFirst(), MachineProbe.here(), contact);
            if (nodes.start(Map.of(node, command), () -> true, stop)) watch(nodes, node, claim, stop);
        } catch (CommandFailed failed) {
            log.accept(failed.getMessage());
            System.exit(1);
        }
    }

    private static void watch(NodeGroup nodes, String node, FolderClaim claim, StopSignal stop)
            throws InterruptedException {
        for (long askedNanos = System.nanoTime(); !nodes.hasEnded(node); nodes.supervise()) {
            if (stop.hasCome()) {
                // Slurm's warning before the time limit reaches only this process. SIGTERM drains the node.
                ProcessHandle.current().children().forEach(ProcessHandle::destroy);
                nodes.awaitEnd();
                return;
            }
            if (System.nanoTime() - askedNanos < ASK_EVERY.toNanos()) continue;
            if (hasEnded(claim)) return;
            askedNanos = System.nanoTime();
        }
    }

    /** A cluster that was killed could not cancel this job. */
    private static boolean hasEnded(FolderClaim claim) {
        try {
            return !claim.isHeld();
        } catch (CommandFailed unanswered) {
            return false; // jobs go on while Slurm's controller is down
        }
    }
}
