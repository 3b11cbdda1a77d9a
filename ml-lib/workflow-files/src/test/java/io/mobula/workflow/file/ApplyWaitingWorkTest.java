package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.RunStorage;
import io.mobula.notification.Notifications;
import io.mobula.notification.log.NotificationStore;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.Backfill;
import io.mobula.trigger.BackfillStatus;
import io.mobula.trigger.Backfills;
import io.mobula.trigger.Triggers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ApplyWaitingWorkTest extends FolderTests {
    private static final String YEARLY = "{cron: '0 3 1 1 *'}";

    /** Its runs wait for a signal. */
    private Path flow(String triggers) throws IOException {
        return put(
                "a/q.yaml",
                "name: q\nsteps: {a: {signal: go}}\n" + (triggers.isEmpty() ? "" : "triggers: {" + triggers + "}"));
    }

    private void queueTwoCauses(String trigger) {
        Triggers.on(mobula).pause(trigger);
        for (int i = 0; i < 3; i++) Triggers.on(mobula).fire(trigger);
    }

    private List<String> triggers() {
        return Triggers.on(mobula).list().stream()
                .map(one -> one.name() + " " + one.waiting() + (one.paused() ? " paused" : ""))
                .toList();
    }

    @Test
    void aRenamedTriggerKeepsItsQueueAndItsPause() throws IOException {
        mobula.secrets().set("key", "a secret");
        String hook = "{webhook: key, input: {}, overlap: queue}";
        flow("hook: " + hook + ", t: " + YEARLY);
        run(0, "apply a");
        queueTwoCauses("q.hook");
        queueTwoCauses("q.t");
        Path file = flow("orders: " + hook + ", u: {cron: '30 3 1 1 *'}");
        assertEquals(
                List.of(
                        "~ trigger q.hook is renamed to q.orders",
                        "its address changes with its name",
                        "stays paused",
                        "keeps 2 queued causes"),
                run(0, "plan a")
                        .lines()
                        .map(String::strip)
                        .dropWhile(line -> !line.contains("q.hook is"))
                        .limit(4)
                        .toList());
        assertEquals(0, command(() -> mobula, "apply", file).exitCode());
        assertEquals(List.of("q.orders 2 paused", "q.u 2 paused"), triggers());
        run(0, "plan a --check");
    }

    @Test
    void aRemovalOrAnUnclearRenameIsRefusedUntilTheUserChooses() throws IOException {
        flow("t: " + YEARLY);
        run(0, "apply a");
        queueTwoCauses("q.t");
        for (String next : List.of("u: " + YEARLY + ", v: " + YEARLY, "u: {after: other}", "")) {
            Path file = flow(next);
            assertContains("Removing the trigger q.t would drop 2 queued causes", run(1, "apply a"));
            assertEquals(1, command(() -> mobula, "apply", file, "--take-over").exitCode());
            assertEquals(List.of("q.t 2 paused"), triggers());
        }
        assertContains(
                "no other trigger inherits the pause\n          drops 2 queued causes",
                run(0, "apply a --drop-waiting"));
        assertEquals(List.of(), triggers());
    }

    @Test
    void aPatternMayChangeOnlyIfTheWaitingFilesStillFit() throws IOException {
        String trigger =
                "t: {files: '" + Files.createDirectory(folder.resolve("in")) + "', matching: '%s', start-paused: true}";
        flow(trigger.formatted("*.csv"));
        run(0, "apply a");
        put("in/two.csv", "2");
        flow(trigger.formatted("*.{csv,tsv}"));
        assertContains("keeps 1 new file", run(0, "apply a"));
        flow(trigger.formatted("*.tsv"));
        assertContains("Changing the trigger q.t would drop 1 new file", run(1, "plan a"));
        run(0, "apply a --drop-waiting");
        assertEquals(List.of(), Triggers.on(mobula).waitingWork("q.t"));
    }

    @Test
    void thePlanSaysHowTheNextTimeMoves() throws IOException {
        flow("t: {once: 2999-01-04T06:00}");
        run(0, "apply a");
        flow("t: {once: 2999-01-05T06:00}");
        assertTrue(run(0, "plan a")
                .matches("(?s).*fires next at ... 2999-01-05 06:00.*, instead of ... 2999-01-04 06:00.*"));
    }

    @Test
    void aNotificationWithUnsentEventsIsRemovedOnlyIfTheUserSaysSo() throws IOException {
        String fails = "name: q\nsteps: {a: {assert: false}}\n";
        Path file = put("a/q.yaml", fails + "notify: {team: {command: ['false']}}");
        run(0, "apply a");
        assertEquals(1, command(() -> mobula, "run", file).exitCode());
        RecordJournal journal = RecordJournal.of(RunStorage.of(mobula));
        String rule = NotificationStore.stream("q.team");
        for (long version = journal.version(rule);
                Notifications.on(mobula).status("q.team").unsent() == 0;
                version = journal.version(rule)) journal.changed(rule, version).join();
        put("a/q.yaml", fails);
        assertContains("Removing the notification q.team would drop 1 unsent event", run(1, "apply a"));
        run(0, "apply a --drop-waiting");
        assertEquals(List.of(), Notifications.on(mobula).list());
    }

    @Test
    void aPruneIsRefusedOrCancelsTheBackfill() throws IOException {
        put("a/keep.yaml", "{name: keep, steps: {a: {value: 1}}}");
        flow("");
        run(0, "apply a");
        Backfills backfills = Backfills.on(mobula);
        String id =
                backfills.start(Backfill.ofPartitions("q", List.of("a", "b")).concurrency(1));
        assertFalse(run(0, "plan a --check").contains(id));
        Path file = flow("t: " + YEARLY);
        assertTrue(run(0, "plan a").contains(id + " continues"));
        Files.delete(file);
        assertContains("would drop the rest of " + id, run(1, "apply a --prune"));
        assertEquals(BackfillStatus.State.RUNNING, backfills.status(id).state());
        assertContains(id + " is cancelled", run(0, "apply a --prune --drop-waiting"));
        assertEquals(BackfillStatus.State.CANCELLED, backfills.status(id).state());
    }

    @Test
    void thePlanSaysThatQueuedCausesMeetNewInputs() throws IOException {
        String text = Files.readString(flow("t: " + YEARLY)) + "\ninputs: {%s: {type: text, default: a}}";
        put("a/q.yaml", text.formatted("before"));
        run(0, "apply a");
        queueTwoCauses("q.t");
        run(0, "plan a --check");
        put("a/q.yaml", text.formatted("renamed"));
        assertContains("2 queued causes of trigger q.t will run the new version", run(0, "plan a"));
    }
}
