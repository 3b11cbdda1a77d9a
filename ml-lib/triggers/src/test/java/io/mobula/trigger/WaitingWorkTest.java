package io.mobula.trigger;

import static io.mobula.trigger.TriggerRig.ECHO;
import static io.mobula.trigger.TriggerRig.WAITS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.log.Streams;
import io.mobula.trigger.cli.TriggersCommand;
import io.mobula.workflow.Asset;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Cause;
import io.mobula.workflow.RunStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class WaitingWorkTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Trigger HOOK = Trigger.webhook("t", "key").overlap(Overlap.QUEUE);

    private TriggerRig rig;

    @BeforeEach
    void open(@TempDir Path folder) {
        rig = new TriggerRig(folder);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static void assertKeeps(String work, Executable change) {
        var refused = assertThrows(TriggerException.class, change);
        assertEquals(TriggerException.Code.TRIGGER_HAS_WAITING_WORK, refused.code());
        assertTrue(refused.detail().contains("would drop " + work + "."), refused::detail);
    }

    @Test
    void acceptedRequestsAreDroppedOnlyWhenTheUserSaysSo() {
        rig.set(HOOK, WAITS);
        for (int i = 0; i < 4; i++) TriggerRig.post(rig.client, "t", "request " + i);
        assertKeeps("3 queued causes", () -> rig.triggers.remove("t"));
        assertKeeps("2 queued causes", () -> rig.triggers.set(HOOK.overlap(Overlap.REPLACE), WAITS));
        assertEquals(
                List.of("Trigger t is removed, with 3 queued causes."),
                Commands.output(new TriggersCommand(), rig.program, "remove t --drop-waiting"));
    }

    @Test
    void aScheduleIsRemovedWithItsTimesButNotWithAFiringByHand() {
        for (String name : List.of("t", "u")) {
            rig.set(Trigger.every(name, HOUR), WAITS);
            for (int i = 0; i < 2; i++) rig.advance(name, HOUR);
        }
        rig.triggers.fire("u");
        assertTrue(rig.triggers.remove("t"));
        assertKeeps("1 queued cause", () -> rig.triggers.remove("u"));
    }

    @Test
    void aRenameMovesAQueueThatIsLargerThanATransaction() {
        rig.set(HOOK, WAITS);
        List<String> bodies = List.of("first", "a".repeat(2 << 20), "b".repeat(2 << 20), "c".repeat(4 << 20));
        bodies.forEach(body -> TriggerRig.post(rig.client, "t", body));
        rig.set(Trigger.webhook("taken", "key"), ECHO);
        assertThrows(IllegalArgumentException.class, () -> rig.triggers.rename("t", "taken"));
        rig.triggers.rename("t", "u");
        assertEquals(List.of(), rig.client.journal().listAll(Streams.TRIGGER_DATA.of("t", "")));
        rig.set(Trigger.webhook("u", "key"), ECHO);
        rig.advance("u", Duration.ZERO);
        assertTrue(bodies.subList(1, 4)
                .equals(rig.causes().stream().map(Cause::body).toList()));
    }

    @Test
    void theEndsOfRunsDuringAPauseCountUnlessTheResumeDropsThem() {
        rig.set(Trigger.after("t", "waits"), ECHO);
        for (Triggers resuming : List.of(rig.triggers.droppingWaiting(), rig.triggers)) {
            rig.triggers.pause("t");
            rig.end(rig.workflows.start(WAITS, null).id(), RunStatus.State.SUCCEEDED);
            assertEquals(List.of("1 end of a run"), rig.triggers.waitingWork("t"));
            resuming.resume("t");
            rig.advance("t", HOUR);
        }
        assertEquals(List.of("waits-2"), rig.causes().stream().map(Cause::run).toList());
    }

    @Test
    void aChangeOfAnAssetStillCountsWhenTheTriggerWatchesOneMore() {
        rig.set(Trigger.changed("t", "orders"), ECHO);
        Assets.on(rig.program).record(Asset.named("orders"), _ -> {});
        rig.set(Trigger.changed("t", "orders", "prices"), ECHO);
        Assets.on(rig.program).record(Asset.named("prices"), _ -> {});
        rig.advance("t", HOUR);
        assertEquals(1, rig.runs(ECHO).size());
    }

    @Test
    void aQueuedTimeKeepsItsZone() {
        ZoneId tokyo = ZoneId.of("Asia/Tokyo");
        rig.set(Trigger.cron("t", "0 * * * *", tokyo), WAITS);
        for (int i = 0; i < 2; i++) rig.advance("t", HOUR);
        rig.set(Trigger.cron("t", "0 * * * *", ZoneOffset.UTC).overlap(Overlap.ALLOW), ECHO);
        rig.advance("t", Duration.ZERO);
        assertEquals(Optional.of(tokyo), rig.causes().getFirst().zone());
    }

    @Test
    void aDeadlineFollowsItsRenamedSchedule() {
        rig.set(Trigger.every("t", HOUR).overlap(Overlap.ALLOW), WAITS);
        rig.set(Trigger.deadline("late", "t", HOUR.multipliedBy(3)), ECHO);
        for (int i = 0; i < 2; i++) rig.advance("t", HOUR);
        rig.end("waits-1", RunStatus.State.SUCCEEDED);
        rig.triggers.rename("t", "u");
        rig.set(Trigger.deadline("late", "u", HOUR.multipliedBy(3)), ECHO);
        rig.advance("late", HOUR.multipliedBy(3));
        assertEquals(List.of("waits-2"), rig.causes().stream().map(Cause::run).toList());
    }

    @Test
    void aScheduleThatCatchesUpWithAllTimesStopsAfterAJumpOfYears() {
        rig.set(Trigger.every("t", HOUR).missed(Missed.ALL), ECHO);
        rig.advance("t", Duration.ofDays(3_000));
        assertTrue(rig.triggers.status("t").problem().contains("Check the clock"));
        rig.advance("t", Duration.ofDays(-3_000).plus(HOUR));
        assertEquals(List.of("t@2026-03-01T01:00:00Z"), rig.keys(ECHO));
    }

    @Test
    void aChangeKeepsTheFilesSinceTheLastPollOrIsRefused(@TempDir Path inbox, @TempDir Path other) throws IOException {
        Trigger files = Trigger.files("t", inbox.toString());
        Trigger moved = Trigger.files("t", other.toString());
        rig.set(files, ECHO);
        rig.advance("t", HOUR);
        Path file = Files.writeString(inbox.resolve("a.csv"), "a");
        for (Trigger next : List.of(moved, files.matching("*.tsv"), HOOK))
            assertEquals(List.of("1 new file"), rig.triggers.droppedBy("t", next));
        assertKeeps("1 new file", () -> rig.triggers.set(moved, ECHO));
        for (String end : List.of("/", "//", "")) {
            rig.set(Trigger.files("t", inbox + end), ECHO);
            for (int i = 0; i < 3; i++) rig.advance("t", HOUR);
        }
        assertEquals(
                List.of(List.of(file.toString())),
                rig.causes().stream().map(Cause::files).toList());
        rig.set(moved, ECHO);
    }
}
