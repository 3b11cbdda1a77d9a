package io.mobula.cli.cluster;

import io.mobula.api.spi.ShellWords;
import io.mobula.cli.text.Console;
import io.mobula.cli.text.Console.Style;
import io.mobula.cli.text.Figures;
import io.mobula.cli.text.Table;
import io.mobula.cli.text.Table.Column;
import io.mobula.config.ApiConfig;
import io.mobula.config.UserHome;
import io.mobula.discovery.SupervisorState;
import io.mobula.report.Counts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Prints the nodes of a cluster that has started, and the commands to connect to it and to stop it. */
public final class ClusterReport {
    private ClusterReport() {}

    /** @param missing stored work that does not answer yet */
    static void print(ClusterFolder folder, SupervisorState state, Optional<String> missing, Console console) {
        double cpus =
                state.nodes().stream().mapToDouble(SupervisorState.Node::cpus).sum();
        printHeading(state.nodes().size(), cpus, missing, console);
        Table table = new Table(
                Column.text("NODE"),
                Column.text("ADDRESS"),
                Column.figure("CPUS"),
                Column.text("ROLE"),
                Column.figure("PID"),
                Column.text("LOG"));
        for (SupervisorState.Node node : state.nodes()) {
            table.row(
                    node.name(),
                    node.address(),
                    Figures.amount(node.cpus()),
                    node.control() ? "control" : "worker",
                    Long.toString(node.pid()),
                    Figures.path(Path.of(node.log()), home().ofVariable()));
        }
        table.print(console);
        console.line("");
        dashboard(folder, state).ifPresent(url -> {
            console.line("  Dashboard: " + url + console.styled(Style.FAINT, "   (`mobula ui` opens it and logs in)"));
            console.line("");
        });
        console.line("  export MOBULA_ADDRESS=" + state.address());
        printFolder(folder, console);
    }

    /** @param missing stored work that does not answer yet */
    public static void printHeading(int nodes, double cpus, Optional<String> missing, Console console) {
        console.line("");
        console.line("  " + console.styled(Style.STRONG, missing.isEmpty() ? "Mobula is up" : "The nodes run") + ": "
                + Counts.of(nodes, "node") + ", " + Figures.amount(cpus) + " CPUs");
        missing.ifPresent(part -> {
            console.line("  Still waiting for " + part + ".");
            console.line(
                    "  The start continues. Follow it with `mobula status`, `mobula serve status` and `mobula events`.");
        });
        console.line("");
    }

    /** Prints how to name the folder unless it is the default one, and how to stop its cluster. */
    public static void printFolder(ClusterFolder folder, Console console) {
        boolean isDefault = folder.equals(new ClusterFolder(home().defaultMobulaFolder()));
        if (!isDefault)
            console.line("  export MOBULA_DIR="
                    + ShellWords.quoteIfNeeded(folder.dir().toString()));
        console.line("");
        console.line(console.styled(
                Style.FAINT,
                "  Stop it: mobula cluster down"
                        + (isDefault
                                ? ""
                                : " --dir "
                                        + ShellWords.quoteIfNeeded(folder.dir().toString()))));
    }

    private static UserHome home() {
        return UserHome.of(System.getenv());
    }

    /** The address of one control node's dashboard. All show the same. */
    private static Optional<String> dashboard(ClusterFolder folder, SupervisorState state) {
        return state.nodes().stream()
                .filter(SupervisorState.Node::control)
                .flatMap(node -> read(folder.nodeData(node.name()).resolve(ApiConfig.URL_FILE)).stream())
                .findFirst();
    }

    private static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file).strip());
        } catch (IOException notServing) {
            return Optional.empty();
        }
    }
}
