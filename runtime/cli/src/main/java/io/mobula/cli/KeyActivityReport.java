package io.mobula.cli;

import io.mobula.api.spi.KeyAdmin.Activity;
import io.mobula.api.spi.KeyAdmin.FailedWork;
import io.mobula.api.spi.KeyAdmin.Load;
import io.mobula.api.spi.KeyAdmin.Totals;
import io.mobula.api.spi.PrintableText;
import io.mobula.cli.text.Console;
import io.mobula.cli.text.Figures;
import io.mobula.cli.text.Table;
import io.mobula.cli.text.Table.Column;
import io.mobula.report.Counts;
import java.time.Duration;
import java.util.Locale;

/** Prints the calls and the failures of keys for people. */
record KeyActivityReport(Activity activity, Console console) {
    private static final int MAX_ROWS = 20;

    static String failedWork(long count) {
        return Counts.of(count, "failed send or timer", "failed sends or timers");
    }

    void busiest() {
        Totals totals = activity.totals();
        say("%s awake, %s calls a second, %d waiting, %s."
                .formatted(
                        Counts.of(totals.awakeKeys(), "key"),
                        rate(totals.callsPerSecond()),
                        totals.waitingCalls(),
                        failedWork(totals.failedWork())));
        silentShards();
        if (activity.busiest().isEmpty()) return;
        say("");
        var table = new Table(
                Column.text("KEY"),
                Column.text("RUNS"),
                Column.figure("FOR"),
                Column.figure("WAITING"),
                Column.figure("CALLS/S"),
                Column.text("LAST ERROR"));
        for (Load load : activity.busiest().stream().limit(MAX_ROWS).toList())
            table.row(
                    load.key(),
                    load.runningCall().orElse("-"),
                    load.runningCall().isPresent() ? runningTime(load) : "-",
                    Integer.toString(load.waitingCalls()),
                    rate(load.callsPerSecond()),
                    load.lastError()
                            .flatMap(error -> error.message().lines().findFirst())
                            .orElse(""));
        table.print(console);
    }

    void ofOneKey() {
        silentShards();
        for (Load load : activity.busiest()) {
            load.runningCall()
                    .ifPresent(call -> paragraph(
                            "It has run %s for %s, and %s."
                                    .formatted(
                                            call,
                                            runningTime(load),
                                            Counts.of(load.waitingCalls(), "call waits", "calls wait")),
                            ""));
            load.lastError()
                    .ifPresent(error -> paragraph(
                            "Its last error was at " + KeysReport.TIME.format(error.time()) + ":", error.message()));
        }
        listFailed();
    }

    void failed() {
        say(failedWork(activity.totals().failedWork()) + ".");
        silentShards();
        listFailed();
    }

    /** Not a table, which would cut the errors. */
    private void listFailed() {
        for (FailedWork work : activity.failed()) {
            String subject = work.receiver()
                    .map(to -> to.key().equals(work.key())
                            ? "A send to key '%s' of %s"
                                    .formatted(to.key(), to.name().text())
                            : "A send of key '%s' to key '%s' of %s"
                                    .formatted(work.key(), to.key(), to.name().text()))
                    .orElseGet(() ->
                            "Timer '%s' of key '%s'".formatted(work.timer().orElseThrow(), work.key()));
            String next = switch (work.state()) {
                case PAUSING -> "It will be repeated";
                case RUNNING -> "It is being repeated";
                case KEPT -> "It is kept until `mobula keys repeat`, or a new version";
            };
            paragraph(
                    "%s failed at %s. %s.".formatted(subject, KeysReport.TIME.format(work.time()), next),
                    "id %s, %s\n%s".formatted(work.id(), Counts.of(work.attempts(), "attempt"), work.error()));
        }
        long more = activity.totals().failedWork() - activity.failed().size();
        if (more > 0) say("  and " + more + " more");
    }

    private void silentShards() {
        if (activity.silentShards() > 0)
            say("Some keys are missing, because %s not answered."
                    .formatted(Counts.of(activity.silentShards(), "shard has", "shards have")));
    }

    private static String runningTime(Load load) {
        return Figures.time(Duration.ofMillis(load.runningMillis()));
    }

    private static String rate(double perSecond) {
        return String.format(Locale.ROOT, "%.1f", perSecond);
    }

    private void paragraph(String heading, String text) {
        say("");
        say("  " + heading);
        text.lines().forEach(line -> say("    " + line));
    }

    private void say(String line) {
        console.line(PrintableText.of(line));
    }
}
