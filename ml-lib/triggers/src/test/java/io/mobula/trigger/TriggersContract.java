package io.mobula.trigger;

import static io.mobula.trigger.TriggerRig.ECHO;
import static io.mobula.trigger.TriggerRig.WAITS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.run.cli.TextTerminal;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.cli.BackfillCommand;
import io.mobula.trigger.cli.TriggersCommand;
import io.mobula.workflow.Cause;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Triggers, backfills and their commands as a program uses them, with the real clock. The tests may share a cluster, so
 * each one has its own names of workflows.
 */
@Timeout(120)
abstract class TriggersContract {
    Mobula mobula;

    abstract Mobula connect();

    abstract void disconnect();

    @BeforeEach
    void open() {
        mobula = connect();
    }

    @AfterEach
    void close() {
        Triggers triggers = Triggers.on(mobula).droppingWaiting();
        for (TriggerStatus trigger : triggers.list()) triggers.remove(trigger.name());
        disconnect();
    }

    private static Workflow<String, String> greets(String name) {
        return Workflow.durable(name, String.class, (_, person) -> "Hello " + person);
    }

    private static Workflow<Void, Cause> echo(String name) {
        return Workflow.durable(name, Void.class, (w, _) -> w.cause());
    }

    private static Workflow<Void, Boolean> waits(String name) {
        return Workflow.durable(name, Void.class, (w, _) -> w.signal(TriggerRig.GO));
    }

    private static Workflow<String, Instant> daily(String name) {
        return Workflow.durable(name, String.class, (w, failsOn) -> {
            if (w.scheduledFor().toString().contains(failsOn)) throw new IllegalStateException("no data");
            return w.scheduledFor();
        });
    }

    Run<?> awaitRun(String id) {
        RecordJournal journal = RecordJournal.of(RunStorage.of(mobula));
        while (Workflows.on(mobula).find(id).isEmpty())
            journal.changed(Streams.RUN.of(id), Journal.ABSENT).join();
        return Workflows.on(mobula).find(id).orElseThrow();
    }

    private String run(CommandProvider command, String line) {
        var text = new StringWriter();
        List<String> words = Arrays.stream(line.split(" "))
                .map(word -> word.replace('_', ' '))
                .toList();
        int exitCode = command.run(words, new TextTerminal(new PrintWriter(text), new PrintWriter(text), mobula));
        return text + "exit " + exitCode;
    }

    static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    private static void assertRefused(String part, Executable action) {
        assertContains(part, assertThrows(RuntimeException.class, action).getMessage());
    }

    @Test
    void aScheduleStartsARunWhoseEndStartsAnother() {
        Triggers triggers = Triggers.on(mobula);
        triggers.set(Trigger.after("then", "greets"), ECHO);
        triggers.set(Trigger.every("seconds", Duration.ofSeconds(1)), greets("greets"), "you");
        assertEquals("Hello you", awaitRun("greets-1").result());
        assertEquals("greets-1", ((Cause) awaitRun("echo-1").result()).run());
    }

    @Test
    void anInputKeepsHalfOfASurrogatePair() {
        Triggers triggers = Triggers.on(mobula);
        triggers.set(Trigger.cron("t", "@yearly", ZoneOffset.UTC), greets("halves"), "\ud83d \ud83d\ude00");
        triggers.fire("t");
        assertEquals("Hello \ud83d \ud83d\ude00", awaitRun("halves-1").result());
    }

    @Test
    void aNewFileStartsARun(@TempDir Path inbox) throws IOException {
        // A file of the last few milliseconds would count as new, because the clock of files lags.
        Files.setLastModifiedTime(Files.writeString(inbox.resolve("old.csv"), "1"), FileTime.fromMillis(0));
        Trigger files = Trigger.files("deliveries", inbox.toString()).matching("*.csv");
        Triggers.on(mobula).set(files.pollEvery(Duration.ofSeconds(1)), echo("delivered"));
        Files.writeString(inbox.resolve("other.txt"), "2");
        Path added = Files.writeString(inbox.resolve("new.csv"), "3");
        assertEquals(List.of(added.toString()), ((Cause) awaitRun("delivered-1").result()).files());
    }

    @Test
    void aCauseWaitsForTheEndOfTheRunBeforeIt() {
        Triggers triggers = Triggers.on(mobula);
        triggers.set(Trigger.cron("t", "@yearly", ZoneOffset.UTC), waits("queued"));
        triggers.fire("t");
        assertEquals(Firing.Outcome.QUEUED, triggers.fire("t").outcome());
        for (String id : List.of("queued-1", "queued-2")) {
            awaitRun(id).send(TriggerRig.GO, true);
            assertEquals(true, awaitRun(id).result());
        }
    }

    @Test
    void mistakesAreRefusedWhenTheTriggerIsSet() {
        Triggers triggers = Triggers.on(mobula);
        Trigger daily = Trigger.cron("t", "@daily", ZoneOffset.UTC);
        assertRefused("needs an input", () -> triggers.set(daily, greets("refused")));
        assertRefused("limit is 65536", () -> triggers.set(daily, greets("refused"), "x".repeat(70_000)));
        assertRefused("No workflow is registered", () -> triggers.setJson(daily, "nobody", Optional.empty()));
        assertRefused("no secret", () -> triggers.set(Trigger.webhook("t", "missing"), ECHO));
        assertRefused("without end", () -> triggers.set(Trigger.after("t", "echo"), ECHO));
        assertRefused("only for files", () -> triggers.set(daily.matching("*"), ECHO));
        assertRefused("absolute path", () -> triggers.set(Trigger.files("t", "inbox"), ECHO));
        assertRefused("names no bucket", () -> triggers.set(Trigger.files("t", "s3://"), ECHO));
        assertRefused("no pattern", () -> triggers.set(Trigger.files("t", "/in").matching("[a"), ECHO));
        assertRefused("whole seconds", () -> triggers.set(Trigger.every("t", Duration.ofMillis(10)), ECHO));
        assertRefused("a\\nb", () -> triggers.set(Trigger.every("a\nb", Duration.ofDays(1)), ECHO));
        assertEquals(List.of(), triggers.list());
    }

    @Test
    void theCommandShowsAndSteersTriggers() {
        var command = new TriggersCommand();
        Triggers.on(mobula).set(Trigger.cron("leap", "0 0 29 2 *", ZoneId.of("Asia/Tokyo")), greets("steered"), "you");
        assertContains("leap|steered|cron 0 0 29 2 * (Asia/Tokyo)|in ", run(command, "list"));
        assertEquals(
                10,
                run(command, "show leap")
                        .lines()
                        .filter(line -> line.contains("-02-29 00:00 +09:00"))
                        .count());
        assertContains("is paused", run(command, "pause leap"));
        assertContains("Run steered-1 has started", run(command, "fire leap \"me\""));
        assertEquals("Hello me", awaitRun("steered-1").result());
        assertContains("\"paused\" : true", run(command, "show leap --json"));
        assertContains(
                "Sun 2026-03-29 03:00 +02:00", run(command, "test 30_2_*_*_* --zone Europe/Berlin --from 2026-03-28"));
        assertRefused("is not a time zone", () -> run(command, "test @daily --zone Mars"));
        assertContains("is removed", run(command, "remove leap"));
        assertRefused("TRIGGER_UNKNOWN", () -> run(command, "remove leap"));
    }

    @Test
    void aSecondBackfillRunsOnlyWhatIsMissingOrFailed() {
        var command = new BackfillCommand();
        Triggers.on(mobula).set(Trigger.cron("months", "0 6 1 * *", ZoneOffset.UTC), daily("daily"), "-02-");
        String first = run(command, "start daily --from 2024-01-01 --to 2024-03-31 --wait");
        assertContains("2 succeeded, 1 failed", first);
        assertContains("exit 1", first);
        assertContains("Later retries", first);
        assertContains("Later retries", run(command, "list"));
        assertEquals(Instant.parse("2024-03-01T06:00:00Z"), awaitRun("daily-3").result());
        String again = "start months --from 2024-01-01 --to 2024-05-31 --input \"never\"";
        assertContains("5 of 5 need", run(command, again + " --dry-run"));
        assertContains("2 of 5 need", run(command, again + " --dry-run --missing"));
        assertContains("1 of 5 need", run(command, again + " --dry-run --failed"));
        assertContains("3 succeeded, 0 failed, 2 needed no run", run(command, again + " --missing --failed --wait"));
        assertEquals(
                "months@2024-02-01T06:00:00Z~2", awaitRun("daily-4").status().key());
        assertContains("0 of 5 need", run(command, again + " --missing --failed"));
    }

    @Test
    void aBackfillOf100000DaysKeepsItsLimitAndCanBeCancelled() {
        Workflows.on(mobula).register(WAITS);
        LocalDate last = LocalDate.of(2025, 12, 31);
        LocalDate first = last.minusDays(99_999);
        assertRefused("add --yes", () -> run(new BackfillCommand(), "start waits --from " + first + " --to " + last));
        Backfills backfills = Backfills.on(mobula);
        String id = backfills.start(Backfill.ofDates("waits", first, last).concurrency(3));
        awaitRun("waits-3").send(TriggerRig.GO, true);
        awaitRun("waits-4");
        assertEquals(
                List.of("waits-1", "waits-2", "waits-4"), backfills.status(id).running());
        assertEquals(100_000, backfills.status(id).total());
        backfills.cancel(id);
        assertEquals(BackfillStatus.State.CANCELLED, backfills.status(id).state());
        assertEquals(List.of(), RecordJournal.of(RunStorage.of(mobula)).listAll(Streams.DUTY.of()));
    }

    @Test
    void aBackfillStopsWhenItsFirstRunsAllFail() throws InterruptedException {
        Workflows.on(mobula).register(daily("failing"));
        Backfills backfills = Backfills.on(mobula);
        Backfill year = Backfill.ofDates("failing", LocalDate.of(2024, 1, 1), LocalDate.of(2024, 12, 31));
        BackfillStatus status =
                backfills.await(backfills.start(year.inputJson("\"2024\"").concurrency(1)), _ -> {});
        assertEquals(10, status.failed());
        assertContains("first runs have all failed", status.note());
        assertRefused(
                "has passed",
                () -> backfills.start(Backfill.ofDates("failing", LocalDate.of(9000, 1, 1), LocalDate.of(9000, 1, 2))));
    }
}
