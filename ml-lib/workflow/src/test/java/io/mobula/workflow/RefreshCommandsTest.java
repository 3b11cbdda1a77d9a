package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Retry;
import io.mobula.run.cli.Console;
import io.mobula.run.cli.TextTerminal;
import io.mobula.workflow.cli.RefreshReports;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code mobula assets refresh} does what its plan has said, and its exit code tells whether all is made. */
class RefreshCommandsTest extends OneSession {
    private static final Partitions DAYS =
            Partitions.days(LocalDate.of(2020, 3, 1), ZoneOffset.UTC).until(LocalDate.of(2020, 3, 6));

    private static final LocalDate SECOND = LocalDate.of(2020, 3, 2);

    /** The table of {@code mobula preview}. */
    private String plan(Refresh refresh) {
        var text = new StringWriter();
        var terminal = new TextTerminal(new PrintWriter(text), new PrintWriter(text), mobula);
        new RefreshReports(new Console(terminal, false))
                .plan(Refreshes.on(mobula).explain(refresh));
        return text.toString();
    }

    private String assets(int exitCode, String line) {
        return call(new AssetsCommand(), exitCode, List.of(line.split(" ", -1)));
    }

    @Test
    void theChosenDaysAreMadeAndThoseAfterAFailureAreLeftOut() {
        workflows.register(Workflow.define("days", Integer.class, (w, badDay) -> {
            Out<Integer> load = w.task("load")
                    .retry(Retry.none())
                    .produces(Asset.named("raw").partitions(DAYS))
                    .run(() -> 1 / (Partition.current().start().getDayOfMonth() - badDay.get()));
            return w.task("sum")
                    .after(load)
                    .produces(Asset.named("sums").partitions(DAYS))
                    .run(() -> 1);
        }));
        assertEquals(
                List.of(
                        "raw|2020-03-02 … 2020-03-05 (4)|days|make: it is missing",
                        "sums|2020-03-02 … 2020-03-05 (4)|days|make: it is missing"),
                plan(Refresh.of("sums").from(SECOND).to(SECOND.plusDays(3)).inputJson("5"))
                        .lines()
                        .toList());
        assertContains("There are no refreshes", assets(0, "refreshes"));

        String report = assets(1, "refresh sums --from 2020-03-02 --to 2020-03-05 --input 5 --concurrency 2");

        assertContains("8 of 8 done: 6 made, 0 unchanged, 1 failed, 1 left out", report);
        assertContains("sums[2020-03-05]: its input raw[2020-03-05] was not made", report);
        assertEquals(
                List.of(
                        "2020-03-01|missing|||",
                        "2020-03-02, 2020-03-03, 2020-03-04|fresh|||",
                        "2020-03-05, 2020-03-06|missing|||"),
                assets(0, "partitions sums").lines().skip(1).toList());
        assertContains(
                "6 of 6 done: 6 made",
                assets(
                        0,
                        "refresh sums --partition 2020-03-04 --partition 2020-03-05 --partition 2020-03-06 --input 9"));
        assertContains(
                "raw|2020-03-02, 2020-03-03|days|make: input has changed",
                plan(Refresh.of("days").from(SECOND).inputJson("9")));
        assertContains("4 of 4 done: 4 made", assets(0, "refresh sums --from 2020-03-02 --input 9"));
        assertContains("Nothing needs to be made", assets(0, "refresh sums --from 2020-03-02 --input 9"));
        assertEquals(
                List.of(),
                Refreshes.on(mobula).preview(Refresh.of("sums").from(SECOND).inputJson("9")));
        assertContains("refresh-1|sums from 2020-03-02 to 2020-03-05|failed|", assets(0, "refreshes"));
        assertContains(
                "refresh-1 of sums from 2020-03-02 to 2020-03-05: failed", assets(0, "refreshes refresh-1 --cancel"));
        assertRefused("has no period that has ended", () -> assets(0, "refresh sums --from 2020-04-01 --input 9"));
    }

    @ParameterizedTest
    @CsvSource({
        "refresh a --from 2020-03-02 --to 2020-03-01, 'The last day, 2020-03-01, is before the first'",
        "refresh a --to 2020-03-02 --partition x, not by both",
        "refresh a --from 2020-02-30, --from needs a date that exists",
        "refresh a --to 0000-01-01, the years 1 to 9999",
        "refresh a --concurrency many, is not an int",
        "refresh a --concurrency 0, from 1 to 256",
        "refresh a --concurrency 257, from 1 to 256",
        "refreshes --cancel, needs the id"
    })
    void wrongOptionsAreRefused(String line, String expected) {
        assertRefused(expected, () -> assets(0, line));
    }
}
