package io.mobula.trigger;

import static io.mobula.trigger.TriggerRig.ECHO;
import static io.mobula.trigger.TriggerRig.WAITS;
import static io.mobula.workflow.RunStatus.State.FAILED;
import static io.mobula.workflow.RunStatus.State.SUCCEEDED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.duty.Worker;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.core.Admission;
import io.mobula.trigger.exec.BackfillSource;
import io.mobula.trigger.log.BackfillItems;
import io.mobula.trigger.log.BackfillPlan;
import io.mobula.trigger.log.BackfillStore;
import io.mobula.workflow.Cause;
import io.mobula.workflow.Run;
import io.mobula.workflow.Slice;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class TriggerRulesTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Trigger HOURLY = Trigger.every("t", HOUR);

    private TriggerRig rig;

    @BeforeEach
    void open(@TempDir Path folder) {
        rig = new TriggerRig(folder);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static List<String> hours(int... hours) {
        return Arrays.stream(hours)
                .mapToObj("t@2026-03-01T%02d:00:00Z"::formatted)
                .toList();
    }

    private void threeTimesDuringOneRun(Overlap rule) {
        rig.set(HOURLY.overlap(rule), WAITS);
        for (int i = 0; i < 3; i++) rig.advance("t", HOUR);
    }

    @Test
    void queuedTimesRunOneAfterTheOther() {
        threeTimesDuringOneRun(Overlap.QUEUE);
        assertEquals(2, rig.triggers.status("t").waiting());
        rig.end("waits-1", FAILED);
        rig.advance("t", Duration.ZERO);
        assertEquals(hours(1, 2), rig.keys(WAITS));
        assertEquals(1, rig.triggers.status("t").waiting());
    }

    @Test
    void aScheduleWhoseTimeWaitsIsBehindUntilItsQueueIsEmpty() {
        rig.set(HOURLY, WAITS);
        for (int i = 0; i < 2; i++) rig.advance("t", HOUR);
        assertEquals(TriggerStatus.State.ACTIVE, rig.triggers.status("t").state());
        rig.advance("t", Duration.ofMinutes(1));
        assertEquals(TriggerStatus.State.BEHIND, rig.triggers.status("t").state());
        assertTrue(rig.triggers.status("t").problem().contains("1 cause waits for run waits-1"));
        rig.end("waits-1", SUCCEEDED);
        rig.advance("t", Duration.ZERO);
        assertEquals(TriggerStatus.State.ACTIVE, rig.triggers.status("t").state());
    }

    @Test
    void aWebhookIsBehindWithTenRequestsAndALargeOneWaitsWhole() {
        rig.set(Trigger.webhook("t", "key").overlap(Overlap.QUEUE), WAITS);
        String large = "é".repeat(2 << 20);
        for (int i = 0; i <= 10; i++) {
            assertEquals(TriggerStatus.State.ACTIVE, rig.triggers.status("t").state());
            TriggerRig.post(rig.client, "t", i == 1 ? large : "request " + i);
        }
        assertEquals(TriggerStatus.State.BEHIND, rig.triggers.status("t").state());
        rig.set(Trigger.webhook("t", "key"), ECHO);
        rig.advance("t", Duration.ZERO);
        assertTrue(large.equals(rig.causes().getFirst().body()));
    }

    @Test
    void aTriggerThatSkipsAllItsTimesIsBehind() {
        rig.set(HOURLY.overlap(Overlap.SKIP), WAITS);
        for (int i = 0; i <= 10; i++) {
            assertEquals(TriggerStatus.State.ACTIVE, rig.triggers.status("t").state());
            rig.advance("t", HOUR);
        }
        assertEquals(TriggerStatus.State.BEHIND, rig.triggers.status("t").state());
        rig.end("waits-1", SUCCEEDED);
        assertEquals(TriggerStatus.State.ACTIVE, rig.triggers.status("t").state());
    }

    @Test
    void skippedTimesNeverRun() {
        threeTimesDuringOneRun(Overlap.SKIP);
        rig.end("waits-1", SUCCEEDED);
        rig.advance("t", HOUR);
        assertEquals(hours(1, 4), rig.keys(WAITS));
        assertEquals(
                Firing.Outcome.SKIPPED,
                rig.triggers.status("t").history().get(1).outcome());
    }

    @Test
    void allowedTimesRunTogether() {
        threeTimesDuringOneRun(Overlap.ALLOW);
        assertEquals(hours(1, 2, 3), rig.keys(WAITS));
    }

    @Test
    void theNewestCauseReplacesTheRunAndTheCausesThatWait() {
        rig.set(HOURLY.overlap(Overlap.REPLACE), WAITS);
        rig.advance("t", HOUR);
        rig.triggers.fire("t");
        rig.clock.addAndGet(1_000);
        rig.triggers.fire("t");
        assertEquals(1, rig.triggers.status("t").waiting());
        rig.advance("t", Duration.ZERO);
        var cancelled = assertThrows(
                WorkflowException.class, rig.workflows.find("waits-1").orElseThrow()::result);
        assertEquals(WorkflowException.Code.RUN_CANCELLED, cancelled.code());
        rig.advance("t", Duration.ZERO);
        assertEquals(2, rig.runs(WAITS).size());
        assertEquals(
                rig.clock.get(), rig.client.store().commands("waits-2").start().scheduledForMillis());
    }

    @Test
    void anOutageLeavesNoGapUnlessTheScheduleMaySkipTimes() {
        rig.set(HOURLY, WAITS);
        rig.set(Trigger.every("skipping", HOUR).overlap(Overlap.SKIP), ECHO);
        rig.advance("t", Duration.ofHours(3));
        for (int number = 1; number <= 3; number++) {
            rig.end("waits-" + number, SUCCEEDED);
            rig.advance("t", Duration.ZERO);
        }
        rig.advance("skipping", Duration.ZERO);
        assertEquals(hours(1, 2, 3), rig.keys(WAITS));
        assertEquals(List.of("skipping@2026-03-01T03:00:00Z"), rig.keys(ECHO));
    }

    @Test
    void aClockThatJumpsRepeatsNoTimeAndStallsNothing() {
        rig.set(HOURLY.missed(Missed.LAST).overlap(Overlap.ALLOW), ECHO);
        rig.advance("t", HOUR);
        rig.advance("t", Duration.ofDays(3_653));
        rig.advance("t", Duration.ofDays(-3_653).minusMinutes(30));
        rig.advance("t", HOUR);
        assertEquals(
                Firing.Outcome.REPEATED,
                rig.triggers.status("t").history().getFirst().outcome());
        rig.advance("t", HOUR);
        assertEquals(List.of(hours(1).getFirst(), "t@2036-03-01T01:00:00Z", hours(2).getFirst()), rig.keys(ECHO));
    }

    @Test
    void timesDuringAPauseAreLeftOutAndSettingAgainKeepsThePause() {
        rig.set(HOURLY.missed(Missed.ALL), ECHO);
        rig.triggers.pause("t");
        rig.set(HOURLY.missed(Missed.ALL).overlap(Overlap.ALLOW), ECHO);
        rig.advance("t", Duration.ofMinutes(150));
        rig.triggers.resume("t");
        rig.advance("t", Duration.ofHours(2));
        assertEquals(hours(3, 4), rig.keys(ECHO));
    }

    @Test
    void aTimeWaitsWhileItsWorkflowIsNotRegistered() {
        rig.set(HOURLY, ECHO);
        new RegisteredWorkflows(rig.client).unregister("echo");
        rig.advance("t", HOUR);
        assertTrue(rig.triggers.status("t").problem().startsWith("No workflow is registered"));
        rig.workflows.register(ECHO);
        rig.advance("t", Duration.ZERO);
        assertEquals(hours(1), rig.keys(ECHO));
        assertEquals("", rig.triggers.status("t").problem());
    }

    @Test
    void yesterdaysLateArrivalDoesNotHideThatNothingHasArrivedToday() {
        rig.set(Trigger.webhook("data", "key"), WAITS);
        rig.set(Trigger.cron("t", "0 7 * * *", ZoneOffset.UTC).unlessFired("data", Duration.ofHours(7)), ECHO);
        rig.advance("t", Duration.ofHours(6));
        TriggerRig.post(rig.client, "data", "in time");
        rig.advance("t", Duration.ofHours(2));
        assertEquals(
                Firing.Outcome.NOT_NEEDED,
                rig.triggers.status("t").history().getFirst().outcome());
        TriggerRig.post(rig.client, "data", "late");
        rig.advance("t", Duration.ofDays(1));
        assertEquals(List.of("t@2026-03-02T07:00:00Z"), rig.keys(ECHO));
    }

    @Test
    void afterAnOutageOtherTriggersMayCatchUpBeforeAnAlarm() {
        rig.set(Trigger.webhook("data", "key"), WAITS);
        rig.set(HOURLY.unlessFired("data", HOUR), ECHO);
        rig.advance("t", Duration.ofMinutes(70));
        TriggerRig.post(rig.client, "data", "sent during the outage");
        rig.advance("t", Duration.ofMinutes(1));
        assertEquals(
                Firing.Outcome.NOT_NEEDED,
                rig.triggers.status("t").history().getFirst().outcome());
    }

    @Test
    void furtherEndsCountOnlyFromTheChangeOn() {
        rig.set(Trigger.after("t", "waits", FAILED), ECHO);
        rig.end(rig.workflows.start(WAITS, null).id(), SUCCEEDED);
        rig.set(Trigger.after("t", "waits", FAILED, SUCCEEDED), ECHO);
        rig.advance("t", HOUR);
        assertEquals(List.of(), rig.runs(ECHO));
    }

    @Test
    void onlyASuccessCountsAsTheArrivalOfARun() {
        rig.set(HOURLY.unlessSucceeded("waits", HOUR), ECHO);
        rig.end(rig.workflows.start(WAITS, null).id(), SUCCEEDED);
        rig.advance("t", HOUR);
        rig.end(rig.workflows.start(WAITS, null).id(), FAILED);
        rig.advance("t", HOUR);
        assertEquals(hours(2), rig.keys(ECHO));
    }

    @Test
    void aBackfillOfAnOldDateIsNoSuccessOfToday() throws InterruptedException {
        rig.workflows.register(Workflow.durable("nightly", Void.class, (_, _) -> 1));
        rig.set(HOURLY.unlessSucceeded("nightly", HOUR), ECHO);
        Backfills backfills = Backfills.on(rig.program);
        LocalDate old = LocalDate.of(2026, 2, 1);
        assertEquals(
                1,
                backfills
                        .await(backfills.start(Backfill.ofDates("nightly", old, old)), _ -> {})
                        .succeeded());
        rig.advance("t", HOUR);
        assertEquals(hours(1), rig.keys(ECHO));
    }

    @Test
    void aSliceIsNoSuccessOfItsWorkflow() {
        Workflow<Void, Integer> nightly = Workflow.define("nightly", Void.class, (w, _) -> {
            var raw = w.task("extract").produces("raw").run(() -> 1);
            return w.task("load").run(() -> raw.get() + 1);
        });
        rig.set(HOURLY.unlessSucceeded("nightly", HOUR), ECHO);
        rig.set(Trigger.after("next", "nightly"), WAITS);

        rig.workflows.slice(Slice.upTo("raw")).start(nightly, null).result();
        rig.advance("t", HOUR);
        rig.advance("next", Duration.ZERO);
        assertEquals(hours(1), rig.keys(ECHO));
        assertEquals(List.of(), rig.runs(WAITS));

        rig.workflows.start(nightly, null).result();
        rig.advance("t", HOUR);
        rig.advance("next", Duration.ZERO);
        assertEquals(hours(1), rig.keys(ECHO));
        assertEquals(1, rig.runs(WAITS).size());
    }

    @Test
    void eachChosenEndOfAnotherRunStartsOneRunWithItsScheduledTime() {
        rig.end(rig.workflows.start(WAITS, null).id(), FAILED);
        rig.set(Trigger.after("t", "waits", FAILED), ECHO);
        rig.end(rig.workflows.start(WAITS, null).id(), SUCCEEDED);
        rig.end(rig.workflows.scheduledFor(Instant.EPOCH).start(WAITS, null).id(), FAILED);
        rig.advance("t", HOUR);
        rig.advance("t", HOUR);
        assertEquals(
                List.of("waits-3 failed"),
                rig.causes().stream()
                        .map(cause -> cause.run() + " " + cause.state())
                        .toList());
        assertEquals(0, rig.client.store().commands("echo-1").start().scheduledForMillis());
    }

    @Test
    void anEndCountsThoughItsRunWasRetriedOrDeletedSince() {
        rig.set(Trigger.after("t", "waits", FAILED).overlap(Overlap.ALLOW), ECHO);
        Run<Boolean> run = rig.workflows.scheduledFor(Instant.EPOCH).start(WAITS, null);
        rig.end(run.id(), FAILED);
        run.retry();
        assertThrows(WorkflowException.class, run::result);
        run.delete();
        rig.advance("t", HOUR);
        assertEquals(
                List.of("waits-1", "waits-1"),
                rig.causes().stream().map(Cause::run).toList());
        assertEquals(0, rig.client.store().commands("echo-2").start().scheduledForMillis());
    }

    @Test
    void aBackfillCountsTheEndOfARunThatWasDeletedSince() {
        var plan =
                new BackfillPlan("echo", "null", new BackfillItems.Partitions(List.of("a")), 1, Backfill.Only.ALL, 1);
        String backfill = new BackfillStore(RecordJournal.of(rig.client.storage())).add(plan, 0);
        Worker worker = BackfillSource.DUTY.workers().apply(rig.client, backfill);
        worker.work();
        assertEquals(1, rig.causes().size());
        rig.workflows.find("echo-1").orElseThrow().delete();
        worker.work();
        assertEquals(1, Backfills.on(rig.program).status(backfill).succeeded());
    }

    @Test
    void runsThatStartEachOtherStopAfterAHundred() {
        rig.set(Trigger.after("t", "echo"), ECHO);
        rig.workflows.start(ECHO, null);
        for (int number = 1; number <= 101; number++) {
            rig.workflows.find("echo-" + number).orElseThrow().result();
            rig.advance("t", Duration.ZERO);
        }
        assertEquals(101, rig.runs(ECHO).size());
    }

    @Test
    void filesCountWhenTheyAreNewOrChangedAndComplete(@TempDir Path inbox) throws IOException {
        Files.setLastModifiedTime(Files.writeString(inbox.resolve("old.csv"), "a"), FileTime.fromMillis(0));
        rig.clock.set(statusMillis(inbox.resolve("old.csv")));
        rig.set(Trigger.files("t", inbox.toString()).matching("*.csv").overlap(Overlap.ALLOW), ECHO);
        rig.advance("t", HOUR);
        Path growing =
                Files.writeString(Files.createDirectory(inbox.resolve("sub")).resolve("new ü.csv"), "a");
        Files.writeString(inbox.resolve(".hidden.csv"), "a");
        Files.writeString(inbox.resolve("other.txt"), "a");
        rig.advance("t", HOUR);
        Files.writeString(growing, "ab");
        rig.advance("t", HOUR);
        assertEquals(List.of(), rig.causes());
        rig.advance("t", HOUR);
        Files.writeString(inbox.resolve("old.csv"), "changed");
        for (int i = 0; i < 3; i++) rig.advance("t", HOUR);
        assertEquals(
                List.of(
                        List.of(growing.toString()),
                        List.of(inbox.resolve("old.csv").toString())),
                rig.causes().stream().map(Cause::files).toList());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileWaitsForItsSlowWriterButNotForAReader(@TempDir Path inbox) throws IOException {
        rig.clock.set(1_000);
        rig.set(Trigger.files("t", inbox.toString()).overlap(Overlap.ALLOW), ECHO);
        rig.advance("t", HOUR);
        Path file = inbox.resolve("slow.csv");
        try (var writer = Files.newOutputStream(inbox.resolve(".part"))) {
            writer.write(1);
            Files.move(inbox.resolve(".part"), file);
            for (int i = 0; i < 3; i++) rig.advance("t", HOUR);
            assertEquals(List.of(), rig.causes());
            assertTrue(
                    rig.triggers.status("t").problem().contains("slow.csv starts no run while a process has it open"));
        }
        try (var _ = Files.newInputStream(file)) {
            rig.advance("t", HOUR);
        }
        assertEquals(
                List.of(List.of(file.toString())),
                rig.causes().stream().map(Cause::files).toList());
        assertEquals("", rig.triggers.status("t").problem());
    }

    private static long statusMillis(Path file) throws IOException {
        return ((FileTime) Files.getAttribute(file, "unix:ctime")).toMillis();
    }

    @Test
    void oldFilesAreNewIfTheirFolderIsMovedIntoPlace(@TempDir Path parent) throws IOException {
        for (String name : List.of("late", "early")) {
            Path staging = Files.createDirectory(parent.resolve("staging"));
            Files.setLastModifiedTime(Files.createFile(staging.resolve("a.csv")), FileTime.fromMillis(0));
            Files.setLastModifiedTime(staging, FileTime.fromMillis(0));
            // The early folder arrives between the making of the trigger and its first listing.
            rig.clock.set(name.equals("early") ? statusMillis(staging) - 1 : statusMillis(staging) + 60_000);
            rig.set(Trigger.files(name, parent.resolve(name).toString()), ECHO);
            if (name.equals("late")) rig.advance(name, Duration.ZERO);
            Files.move(staging, parent.resolve(name));
            for (int i = 0; i < 3; i++) rig.advance(name, HOUR);
        }
        assertEquals(
                List.of(List.of(parent + "/late/a.csv"), List.of(parent + "/early/a.csv")),
                rig.causes().stream().map(Cause::files).toList());
    }

    @Test
    void aMissingFolderIsReportedAndManyFilesAreSplit(@TempDir Path parent) throws IOException {
        Path inbox = parent.resolve("inbox");
        rig.clock.set(1_000);
        rig.set(Trigger.files("t", inbox.toString()).overlap(Overlap.ALLOW), ECHO);
        rig.advance("t", HOUR);
        assertTrue(rig.triggers.status("t").problem().contains("is no folder"));
        Files.createDirectory(inbox);
        for (int i = 0; i < 1_001; i++) Files.createFile(inbox.resolve("f" + i));
        for (int i = 0; i < 2; i++) rig.advance("t", HOUR);
        assertEquals(
                List.of(1_000, 1),
                rig.causes().stream().map(cause -> cause.files().size()).toList());
        assertEquals("", rig.triggers.status("t").problem());
    }

    @Test
    void aFullQueueRefusesWebhooksAndRemovalDeletesIt() {
        rig.set(Trigger.webhook("t", "key").overlap(Overlap.QUEUE), WAITS);
        for (int i = 0; i <= Admission.MOST_WAITING; i++) TriggerRig.post(rig.client, "t", "request " + i);
        var full = assertThrows(TriggerException.class, () -> TriggerRig.post(rig.client, "t", "one more"));
        assertEquals(TriggerException.Code.TRIGGER_QUEUE_FULL, full.code());
        assertTrue(rig.triggers.droppingWaiting().remove("t"));
        for (Streams kind : List.of(Streams.TRIGGER_DATA, Streams.DUTY, Streams.STANDBY))
            assertEquals(List.of(), RecordJournal.of(rig.client.storage()).listAll(kind.of()));
    }

    @Test
    void aRequestIsForgottenAfterAWeek() {
        rig.set(Trigger.webhook("t", "key"), ECHO);
        TriggerRig.post(rig.client, "t", "same");
        for (int day = 0; day < 7; day++) rig.advance("t", Duration.ofDays(1));
        assertEquals(
                Firing.Outcome.REPEATED,
                TriggerRig.post(rig.client, "t", "same").outcome());
        rig.advance("t", Duration.ofDays(1));
        assertEquals(
                Firing.Outcome.STARTED, TriggerRig.post(rig.client, "t", "same").outcome());
    }
}
