package io.mobula.cli.control;

import io.mobula.cli.text.Console;
import io.mobula.cli.text.Figures;
import io.mobula.cli.text.Table;
import io.mobula.cli.text.Table.Column;
import io.mobula.report.Counts;
import java.time.Duration;

/** Prints the nodes that keep the control log as a table. */
final class ControlTable {
    private ControlTable() {}

    static void print(ControlReport report, Console console) {
        console.line("");
        Table table = new Table(
                Column.text("NODE"),
                Column.text("ROLE"),
                Column.text("ADDRESS"),
                Column.figure("APPLIED"),
                Column.text("LAST ANSWER"));
        for (ControlReport.Keeper keeper : report.keepers())
            table.row(
                    keeper.node(),
                    keeper.leads() ? "leader" : "follower",
                    keeper.contact(),
                    Long.toString(keeper.applied()),
                    keeper.answers() ? "now" : Figures.time(Duration.ofMillis(keeper.silentMillis())) + " ago");
        table.print(console);
        console.line("");
        long answering =
                report.keepers().stream().filter(ControlReport.Keeper::answers).count();
        long spare = answering - (report.keepers().size() / 2 + 1);
        console.line("  Term %d. %d of %s answer. %s."
                .formatted(
                        report.term(),
                        answering,
                        Counts.of(report.keepers().size(), "replica"),
                        spare > 0
                                ? "The log keeps working if " + spare + " more of them "
                                        + (spare == 1 ? "fails" : "fail")
                                : "The log stops working if one more of them fails"));
        console.line("");
    }
}
