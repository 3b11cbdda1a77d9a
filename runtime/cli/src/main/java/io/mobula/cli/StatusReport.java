package io.mobula.cli;

import io.mobula.api.spi.PrintableText;
import io.mobula.cli.text.Console;
import io.mobula.cli.text.Console.Style;
import io.mobula.cli.text.Figures;
import io.mobula.cli.text.Table;
import io.mobula.cli.text.Table.Column;
import io.mobula.report.ClusterStatus;
import io.mobula.report.Counts;
import io.mobula.report.GpuUse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Prints a cluster's status as tables. */
final class StatusReport {
    private StatusReport() {}

    static void print(ClusterStatus status, Console console) {
        double used = status.nodes().stream()
                .mapToDouble(ClusterStatus.Node::cpusUsed)
                .sum();
        double total = status.nodes().stream()
                .mapToDouble(ClusterStatus.Node::cpusTotal)
                .sum();
        console.line("");
        console.line("  %s  %s, %s of %s CPUs in use"
                .formatted(
                        console.styled(Style.STRONG, "Cluster " + status.clusterId()),
                        Counts.of(status.nodes().size(), "node"),
                        Figures.amount(used),
                        Figures.amount(total)));
        console.line("");
        nodes(status.nodes()).print(console);
        console.line("");
        for (ClusterStatus.Node node : status.nodes())
            if (!node.leaving().isEmpty())
                console.line("  "
                        + PrintableText.of(
                                "%s is being drained and waits for %s.".formatted(node.name(), node.leaving())));
        gpus(status.nodes(), console);
        faults(status.faults(), console);
        brokenLinks(status.brokenLinks(), console);
        waits(status.waits(), console);
        certificates(status, console);
        if (status.drivers().isEmpty()) {
            console.line("  No drivers are connected.");
        } else {
            drivers(status).print(console);
        }
        console.line("");
    }

    private static void gpus(List<ClusterStatus.Node> nodes, Console console) {
        if (nodes.stream().allMatch(node -> node.gpus().isEmpty())) return;
        var table = new Table(
                Column.text("NODE"),
                Column.text("GPU"),
                Column.text("TYPE"),
                Column.figure("RESERVED"),
                Column.figure("LOAD"),
                Column.figure("MEMORY"));
        for (ClusterStatus.Node node : nodes)
            for (GpuUse gpu : node.gpus())
                table.row(
                        node.name(),
                        gpu.id(),
                        gpu.name().orElse("-"),
                        Figures.amount(gpu.reserved()),
                        gpu.load().map(load -> Math.round(load * 100) + "%").orElse("-"),
                        gpu.memoryUsedBytes()
                                .flatMap(used -> gpu.memoryTotalBytes()
                                        .map(total -> Figures.bytes(used) + "/" + Figures.bytes(total)))
                                .orElse("-"));
        table.print(console);
        console.line("");
    }

    private static void faults(List<ClusterStatus.Fault> faults, Console console) {
        if (faults.isEmpty()) return;
        console.line("  " + console.styled(Style.STRONG, "Faults"));
        for (ClusterStatus.Fault fault : faults) console.line("  " + PrintableText.of(fault.text()) + ".");
        console.line("");
    }

    private static void brokenLinks(List<ClusterStatus.BrokenLink> links, Console console) {
        if (links.isEmpty()) return;
        console.line("  " + console.styled(Style.STRONG, "Broken links"));
        for (ClusterStatus.BrokenLink link : links) {
            String detour = link.through().isEmpty()
                    ? "not even through another node"
                    : "and connects through " + link.through();
            console.line("  "
                    + PrintableText.of(
                            "%s cannot reach %s at %s, %s.".formatted(link.from(), link.to(), link.address(), detour)));
        }
        console.line("");
    }

    /** Prints what waits for free resources; prints nothing if nothing waits. */
    static void waits(List<ClusterStatus.Wait> waits, Console console) {
        if (waits.isEmpty()) return;
        console.line("  " + console.styled(Style.STRONG, "Waiting"));
        for (ClusterStatus.Wait wait : waits)
            console.line("  " + PrintableText.of("%s (%s): %s".formatted(wait.name(), wait.job(), wait.text())));
        console.line("");
    }

    private static void certificates(ClusterStatus status, Console console) {
        if (status.nodes().stream().noneMatch(node -> node.certificateEnd().isPresent())) return;
        var table = new Table(Column.text("CERTIFICATE"), Column.text("VALID UNTIL"), Column.figure("DAYS LEFT"));
        for (ClusterStatus.Node node : status.nodes()) {
            node.certificateEnd()
                    .ifPresent(end -> table.row(
                            node.name(),
                            end.truncatedTo(ChronoUnit.SECONDS).toString(),
                            Long.toString(Duration.between(Instant.now(), end).toDays())));
        }
        table.print(console);
        console.line("");
    }

    static Table nodes(List<ClusterStatus.Node> nodes) {
        Table table = new Table(
                Column.text("NODE"),
                Column.text("ID"),
                Column.text("ADDRESS"),
                Column.text("ROLE"),
                Column.figure("CPUS"),
                Column.figure("STORE"),
                Column.figure("RUNNING"),
                Column.figure("QUEUED"),
                Column.figure("UPTIME"));
        for (ClusterStatus.Node node : nodes) {
            table.row(
                    node.name(),
                    node.number() + "." + node.incarnation(),
                    node.address(),
                    role(node),
                    Figures.amount(node.cpusUsed()) + "/" + Figures.amount(node.cpusTotal()),
                    store(node),
                    Long.toString(node.tasksRunning()),
                    Long.toString(node.tasksQueued()),
                    Figures.time(Duration.ofMillis(node.uptimeMillis())));
        }
        return table;
    }

    private static String role(ClusterStatus.Node node) {
        String role = node.control() ? "control" : "worker";
        return node.leaving().isEmpty() ? role : role + ", drained";
    }

    private static String store(ClusterStatus.Node node) {
        String memory = Figures.bytes(node.storeUsedBytes()) + "/" + Figures.bytes(node.storeTotalBytes());
        return node.storeSpilledBytes() == 0
                ? memory
                : memory + " + " + Figures.bytes(node.storeSpilledBytes()) + " on disk";
    }

    private static Table drivers(ClusterStatus status) {
        Table table =
                new Table(Column.text("DRIVER"), Column.text("NAME"), Column.text("HOME"), Column.figure("CONNECTED"));
        for (ClusterStatus.Driver driver : status.drivers()) {
            table.row(
                    driver.id(),
                    driver.name(),
                    driver.home(),
                    Figures.time(Duration.ofMillis(driver.connectedMillis())));
        }
        return table.withProjects(
                status.drivers().stream().map(ClusterStatus.Driver::project).toList());
    }
}
