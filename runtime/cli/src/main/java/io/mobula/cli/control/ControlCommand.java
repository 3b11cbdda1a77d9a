package io.mobula.cli.control;

import io.mobula.cli.Subcommand;
import io.mobula.cli.TargetOption;
import io.mobula.cli.TargetedCommand;
import io.mobula.cli.text.Console;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mobula cluster control}: shows and changes which nodes keep the control log. */
@Command(
        name = "control",
        description = {
            "Show and change which nodes keep the control log.",
            "",
            "The control log records the cluster's nodes, jobs, actors and placement groups. 1, 3 or 5 nodes keep a replica of it. The cluster can change these records as long as more than half of the replicas answer."
        },
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            ControlCommand.Status.class,
            ControlCommand.Add.class,
            ControlCommand.Remove.class,
            ControlCommand.Transfer.class
        })
public final class ControlCommand extends Subcommand implements Runnable {
    @Override
    public void run() {
        throw misused("Add a command: status, add, remove or transfer.");
    }

    /** Saves which nodes now keep the log in the settings for the next start, and prints them. */
    private static void saveAndPrint(ControlReport changed, TargetOption cluster, Console console) {
        KeeperSettings.update(cluster.folder(), changed, console);
        ControlTable.print(changed, console);
    }

    @Command(
            name = "status",
            description = "Show the nodes that keep the control log, which one leads, and the last entry of each.")
    public static final class Status extends TargetedCommand {
        @Option(names = "--json", description = "Print JSON instead of a table.")
        private boolean json;

        @Override
        public Integer call() {
            ControlReport report = control().report(cluster.target());
            if (json) printJson(report);
            else ControlTable.print(report, console);
            return 0;
        }
    }

    @Command(
            name = "add",
            description = {
                "Let more nodes keep a replica of the control log.",
                "",
                "The number of replicas must stay odd, so add two nodes at a time. To replace a node, for example one that is lost, add one node and name the old one with --instead-of."
            },
            footer = {
                "",
                "Examples:",
                "",
                "  mobula cluster control add node-2 node-3",
                "  mobula cluster control add node-4 --instead-of node-2"
            })
    public static final class Add extends TargetedCommand {
        @Parameters(paramLabel = "NODE", arity = "1..*", description = "Name of a node.")
        private List<String> nodes = new ArrayList<>();

        @Option(
                names = "--instead-of",
                paramLabel = "NODE",
                description = "A node that stops keeping the log. Can be repeated.")
        private List<String> leaving = new ArrayList<>();

        @Override
        public Integer call() {
            saveAndPrint(control().change(cluster.target(), nodes, leaving), cluster, console);
            return 0;
        }
    }

    @Command(
            name = "remove",
            description = {
                "Stop nodes from keeping the control log. They continue to run tasks.",
                "",
                "The number of replicas must stay odd, so remove two nodes at a time. You can also remove a node that is down. Each node moves its replica to a folder control.removed-... in its data folder."
            })
    public static final class Remove extends TargetedCommand {
        @Parameters(paramLabel = "NODE", arity = "1..*", description = "Name of a node.")
        private List<String> nodes = new ArrayList<>();

        @Override
        public Integer call() {
            saveAndPrint(control().change(cluster.target(), List.of(), nodes), cluster, console);
            return 0;
        }
    }

    @Command(name = "transfer", description = "Make another node that keeps the control log its leader.")
    public static final class Transfer extends TargetedCommand {
        @Parameters(paramLabel = "NODE", description = "Name of the node.")
        private String node;

        @Override
        public Integer call() {
            ControlTable.print(control().transfer(cluster.target(), node), console);
            return 0;
        }
    }
}
