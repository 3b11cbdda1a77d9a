package io.mobula.cli;

import io.mobula.report.ClusterMemory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "memory",
        description = {
            "Show the contents of a cluster's object stores.",
            "",
            "The first table shows, for each node, the memory of its object store and its objects in memory and on"
                    + " disk. The second table shows the largest objects: who owns them, which task made them, and who"
                    + " reads them."
        },
        footer = {
            "",
            "Examples:",
            "",
            "  mobula memory",
            "  mobula memory --top 50",
            "  mobula memory --json",
            "",
            "Exit codes: 0 success, 1 the cluster did not answer, 2 wrong usage."
        })
final class MemoryCommand extends TargetedCommand {
    @Option(
            names = "--top",
            paramLabel = "N",
            defaultValue = "10",
            description = "Number of objects to show for each node. Default: ${DEFAULT-VALUE}.")
    private int top;

    @Option(names = "--json", description = "Print JSON instead of tables.")
    private boolean json;

    @Override
    public Integer call() {
        if (top < 0) throw misused("--top " + top + " is negative. Pass 0 or more.");
        ClusterMemory memory = services.memory().get().memory(cluster.target(), top);
        if (json) {
            printJson(memory);
        } else {
            MemoryReport.print(memory, console);
        }
        return Main.OK;
    }
}
