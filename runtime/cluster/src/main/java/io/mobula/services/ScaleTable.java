package io.mobula.services;

import io.mobula.core.control.DeathList;
import io.mobula.sim.scale.Costs;
import io.mobula.sim.scale.ScaleSimulation;
import io.mobula.sim.scale.ScaleSimulation.Report;
import io.mobula.sim.scale.ScaleSimulation.Size;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.function.LongSupplier;

/** Runs the simulation of a large cluster, and prints the costs of each kind of event. */
final class ScaleTable {
    /** A first run of this size lets the JVM compile the decisions. */
    private static final Size WARM_UP = new Size(50, 1_000);

    private static final String ROW = "%-23s %9s %11s %8s %9s %12s %6s %9s %8s %7s %9s %6s %7s%n";

    private ScaleTable() {}

    static void print(Size size, long seed, PrintWriter out) {
        LongSupplier cpuNanos = ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime;
        ScaleSimulation.run(WARM_UP, seed, new EncodedSizes(), cpuNanos);
        print(size, ScaleSimulation.run(size, seed, new EncodedSizes(), cpuNanos), out);
    }

    static void print(Size size, Report report, PrintWriter out) {
        out.printf(
                Locale.ROOT,
                "%,d nodes and %,d drivers; the mean costs of one event%n%n",
                size.nodes(),
                size.drivers());
        out.printf(
                "%-23s %30s %22s %33s %24s%n",
                "", "leader and nodes", "nodes and attached", "tasks", "one unused node");
        out.printf(
                ROW,
                "EVENT",
                "MESSAGES",
                "BYTES",
                "CPU µs",
                "MESSAGES",
                "BYTES",
                "DIALS",
                "MESSAGES",
                "BYTES",
                "CPU µs",
                "MESSAGES",
                "BYTES",
                "CPU µs");
        report.costs().forEach((event, costs) -> row(event.title(), costs, out));
        DeathList deaths = report.deaths();
        out.printf(
                Locale.ROOT,
                """

                In a busy second, one driver in a hundred ends; as many start, each with ten tasks and an actor.
                The seconds include the regular heartbeats. The other events are costs beyond those.
                At most %,d deaths waited for their settlement. Of %,d deaths, the log keeps %,d and %,d ranges of ids.
                The unused node keeps %,d records of other jobs.
                """,
                report.mostUnsettled(),
                deaths.last(),
                deaths.recent().size(),
                deaths.earlier().processes().ranges(),
                report.bystanderRecords());
        out.flush();
    }

    private static void row(String title, Costs costs, PrintWriter out) {
        out.printf(
                ROW,
                title,
                whole(costs.leader().messages()),
                whole(costs.leader().bytes()),
                whole(costs.times().leaderNanos() / 1e3),
                whole(costs.attached().messages()),
                whole(costs.attached().bytes()),
                whole(costs.dials()),
                whole(costs.tasks().messages()),
                whole(costs.tasks().bytes()),
                whole(costs.times().tasksNanos() / 1e3),
                whole(costs.bystander().messages()),
                whole(costs.bystander().bytes()),
                whole(costs.times().bystanderNanos() / 1e3));
    }

    private static String whole(double value) {
        return String.format(Locale.ROOT, "%,d", Math.round(value));
    }
}
