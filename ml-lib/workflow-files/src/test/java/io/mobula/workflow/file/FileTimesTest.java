package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.Backfill;
import io.mobula.trigger.BackfillStatus;
import io.mobula.trigger.Backfills;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.expression.Data;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Times and numbers on their ways through the runs of files. */
@Timeout(120)
class FileTimesTest extends FileTests {
    private static final LocalDate DAY = LocalDate.of(2025, 3, 2);
    private static final String PRINTS_DAY = """
            steps: {a: {value: "${{ date(run.scheduled, 'MM-dd') }} ${{ run.scheduled }}"}}
            """;

    private Optional<Mobula> session = Optional.empty();

    private Mobula mobula() {
        if (session.isEmpty())
            session = Optional.of(Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula"))));
        return session.get();
    }

    @AfterEach
    void close() {
        session.ifPresent(Mobula::close);
    }

    private void apply(String name, String keys) {
        Printed printed =
                command(this::mobula, "apply", write("w.yaml", "name: " + name + "\n" + keys + "\n" + PRINTS_DAY));
        assertEquals(0, printed.exitCode(), printed.err());
    }

    private String result(String run) {
        return Data.text(Workflows.on(mobula()).find(run).orElseThrow().result(Duration.ofSeconds(60)));
    }

    private BackfillStatus fill(Backfill backfill) throws InterruptedException {
        Backfills backfills = Backfills.on(mobula());
        return backfills.await(backfills.start(backfill.concurrency(1)), _ -> {});
    }

    private String run(String file, String input, String time) {
        Printed printed =
                command(this::mobula, "run", write("w.yaml", "name: job\n" + file), input, "--scheduled-for", time);
        assertEquals(0, printed.exitCode(), printed.err());
        return printed.out().strip();
    }

    @Test
    void aRunHasTheZoneOfItsTriggerAndPassesItOn() throws InterruptedException {
        apply("job", """
                triggers:
                  east: {cron: "30 0 2 3 *", zone: Asia/Tokyo}
                  west: {cron: "30 23 2 3 *", zone: America/Los_Angeles}""");
        apply("next", "triggers: {t: {after: job}}");
        fill(Backfill.ofDates("job.east", DAY, DAY));
        fill(Backfill.ofDates("job.west", DAY, DAY));
        assertEquals("03-02 2025-03-02T00:30:00+09:00", result("job-1"));
        assertEquals("03-02 2025-03-02T23:30:00-08:00", result("job-2"));
        RecordJournal journal = RecordJournal.of(RunStorage.of(mobula()));
        if (journal.find(Streams.RUN.of("next-1")).isEmpty())
            journal.changed(Streams.RUN.of("next-1"), Journal.ABSENT).join();
        assertEquals(result("job-1"), result("next-1"));
    }

    @Test
    void aBackfillHasTheZoneOfItsFileOrItsOwn() throws InterruptedException {
        apply("west", "zone: America/New_York");
        fill(Backfill.ofDates("west", DAY, DAY));
        assertEquals("03-02 2025-03-02T00:00:00-05:00", result("west-1"));

        apply("plain", "");
        fill(Backfill.ofDates("plain", DAY, DAY).zone(ZoneId.of("Asia/Tokyo")));
        assertEquals("03-02 2025-03-02T00:00:00+09:00", result("plain-1"));

        apply("often", "zone: Asia/Tokyo\ntriggers: {t: {every: 12h}}");
        assertContains(
                "from 2025-03-02 to 2025-03-02",
                fill(Backfill.ofDates("often", DAY, DAY)).items());
        assertEquals("03-02 2025-03-02T21:00:00+09:00", result("often-2"));
    }

    @Test
    void aZoneThatWouldGiveTheFileAnotherDateIsRefused() throws InterruptedException {
        apply("job", "zone: UTC");
        Backfill day = Backfill.ofDates("job", DAY, DAY);
        var refused = assertThrows(IllegalArgumentException.class, () -> fill(day.zone(ZoneId.of("Europe/Berlin"))));
        assertContains("would have the date 2025-03-01", refused.getMessage());
        fill(day.zone(ZoneId.of("America/New_York")));
        assertContains("03-02 ", result("job-1"));
    }

    @Test
    void aRunByHandHasTheZoneOfTheFileOrOfItsTime() {
        String nights = "triggers: {t: {cron: 30 0 * * *, zone: Europe/Berlin}}\n" + PRINTS_DAY;
        assertEquals("03-01 2026-03-01T00:30:00+01:00", run(nights, "null", "2026-02-28T23:30:00Z"));
        assertEquals("07-01 2026-07-01T00:00:00+02:00", run(nights, "null", "2026-07-01"));
        assertEquals("03-01 2026-03-01T00:30:00+09:00", run(PRINTS_DAY, "null", "2026-03-01T00:30:00+09:00"));
        assertEquals("03-01 2026-03-01T00:30:00Z", run(PRINTS_DAY, "null", "2026-03-01T00:30"));
    }

    @Test
    void aKeyDoesNotGiveTheResultOfAnotherDay() {
        Path file = write("w.yaml", "name: job\n" + PRINTS_DAY);
        for (int i = 0; i < 2; i++)
            assertContains(
                    "03-01",
                    command(this::mobula, "run", file, "--key", "k", "--scheduled-for", "2026-03-01")
                            .out());
        var refused = assertThrows(
                IllegalArgumentException.class,
                () -> command(this::mobula, "run", file, "--key", "k", "--scheduled-for", "2026-03-02"));
        assertContains("is scheduled for 2026-03-01T00:00:00Z", refused.getMessage());
    }

    @Test
    void timesAndDatesReachInnerFilesAsTheyAre() {
        write("inner.yaml", """
                name: inner
                inputs: {day: date, from: time, at: time}
                steps:
                  a: {value: "${{ input.day }} ${{ input.from }} ${{ input.at }} ${{ date(run.scheduled, 'dd HH') }}"}
                """);
        assertEquals(
                "2026-03-01 2026-03-01T00:00:00+01:00 2026-01-01T10:00:00.500+05:30 01 00",
                run("""
                zone: Europe/Berlin
                inputs: {day: date, at: time}
                vars: {before: "${{ shift(input.day, '-1d') }}"}
                steps:
                  a: {workflow: inner.yaml, input: {day: "${{ vars.before }}", from: "${{ vars.before }}", at: "${{ input.at }}"}}
                """, "{\"day\": \"2026-03-02\", \"at\": \"2026-01-01T10:00:00.5+05:30\"}", "2026-02-28T23:30:00Z"));
    }

    @Test
    void aVariableIsANumberAndKeepsItsSpellingInArguments() {
        assertEquals(
                "[\"+1 n=.5 0.12345678901234567890123\",1,true]",
                run("""
                inputs: {n: number}
                vars: {from: +1, half: .5}
                steps:
                  a: {command: [echo, "${{ vars.from }}", "n=${{ vars.half }}", "${{ input.n }}"]}
                result: ["${{ steps.a }}", "${{ vars.from }}", "${{ vars.half < 1 }}"]
                """, "{\"n\": 0.12345678901234567890123}", "2026-01-01"));
    }

    @Test
    void aRunByHandHasTheLastCompleteIntervalOfItsFile() {
        String file = """
                triggers: {t: {cron: "@daily", zone: Europe/Berlin}}
                steps: {a: {value: "${{ run.interval.start }} ${{ run.interval.end }}"}}
                """;
        assertContains("2026-03-29T00:00:00+01:00 2026-03-30T00:00:00+02:00", run(file, "null", "2026-03-30T09:00"));
    }
}
