package io.mobula.run.earlier;

import static io.mobula.run.earlier.EarlierBytes.assertReads;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Priority;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.TraceContext;
import io.mobula.api.spi.UnreadableRecord;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.Counter;
import io.mobula.run.log.Ending;
import io.mobula.run.log.EventBatch;
import io.mobula.run.log.Failure;
import io.mobula.run.log.PoolTicket;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunId;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepArguments;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.Value;
import io.mobula.run.record.RecordCodec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The bytes are those of the releases up to {@code f9ca2fbd}, so they never change. */
class RunFormatsTest {
    private static final String TRACEPARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    private static final Value VALUE =
            new Value(new SavedValue(new byte[] {7}, List.of(new SavedValue.File("f", 300))), true);
    private static final Failure FAILURE =
            new Failure("a", Failure.Reason.LOST, "m", new Failure.Thrown(List.of("t"), "s", Value.NOTHING));
    private static final String VALUE_BYTES = "0107 01 0166 ac02 01";
    private static final String FAILURE_BYTES = "0161 02 016d 01 0174 0173 000000";

    private static byte[] bytes(String fields) {
        return EarlierBytes.of("01" + fields);
    }

    @Test
    void eventsKeepTheirBytes() {
        Map.<RunEvent, String>of(
                        new RunEvent.Began("a", new RunEvent.Step(StepKind.UNDO, -1, "d", 1), 2, 3, 4),
                                "01 01 ffffffffffffffffff01 0164 01 02 03 04",
                        new RunEvent.Running("a", "n", 4), "02 016e 04",
                        new RunEvent.Succeeded("a", VALUE, false, 4), "03" + VALUE_BYTES + "00 04",
                        new RunEvent.Failed("a", FAILURE, OptionalLong.of(5), 4), "04" + FAILURE_BYTES + "01 05 04",
                        new RunEvent.Printed("a", "ä"), "05 02c3a4",
                        new RunEvent.SignalTaken("a", "n", 2, ""), "06 016e 02 00",
                        new RunEvent.Rounds("a", 2, 3, VALUE), "07 02 03" + VALUE_BYTES,
                        new RunEvent.Items("a", 300), "0a ac02",
                        new RunEvent.Kept("a", VALUE.saved().files()), "08 01 0166 ac02",
                        new RunEvent.Used(
                                        "a",
                                        new ArtifactUse("n", "h", 2, "l", new ArtifactUse.Origin("r", "s"), VALUE)),
                                "09 016e 0168 02 016c 0172 0173" + VALUE_BYTES)
                .forEach(RunFormatsTest::assertBytes);
    }

    @Test
    void eventsForPeopleKeepTheirBytes() {
        Map.<RunEvent, String>of(
                        new RunEvent.Usage("a", Map.of("c", 2.0), 3, 300), "0b 01 0163 808080808080808040 03 ac02",
                        new RunEvent.AttemptLimit("a", 4), "0c 04")
                .forEach(RunFormatsTest::assertBytes);
    }

    @Test
    void theTimeOfOutputWasAFalseUsageBeforeIt() {
        assertReads(
                "01 04 61216174 0b 00 ac02 00" + "0161 05 0162" + "0161 0c 04",
                EventBatch.of(new RunEvent.Printed("a", "b", OptionalLong.of(300)), new RunEvent.AttemptLimit("a", 4)));
    }

    @Test
    void theArgumentsOfAStepFollowedAZeroInItsDetail() {
        var step =
                new RunEvent.Step(StepKind.TASK, 5, "d", 0, Optional.of(new StepArguments(0, 35, List.of(36L, -1L))));
        assertBytes(
                new RunEvent.Began("a", step, 0, 1, 4),
                "01 00 05 16 6400" + hex("0,z,10,3w5e11264sgsf") + "00 00 01 04");
        assertBytes(
                new RunEvent.Began("a", RunEvent.Step.local(StepKind.SIGNAL, "d\0x"), 0, 1, 4),
                "01 03 00 03 640078 00 00 01 04");
    }

    @Test
    void theTicketForAPoolWasItsDetail() {
        Map.of(
                        "db", new PoolTicket("db", Priority.NORMAL, "", false),
                        "db [low priority]", new PoolTicket("db", Priority.LOW, "", false),
                        "db [high priority, key a]b]", new PoolTicket("db", Priority.HIGH, "a]b", false),
                        "db [limit of key ]", new PoolTicket("db", Priority.NORMAL, "", true))
                .forEach((detail, ticket) -> assertStep("a!pool", RunEvent.Step.ofPool(ticket), "06", detail));
    }

    @Test
    void theVersionsOfAssetsWereLinesOfADetail() {
        assertStep("a!read", RunEvent.Step.ofAssets(Map.of("x", "", "y", "1\t2")), "04", "x\t\ny\t1\t2");
        assertStep("a!made", RunEvent.Step.ofAssets(Map.of("x", "1")), "04", "x\t1");
        assertStep("a!made", RunEvent.Step.ofAssets(Map.of()), "04", "");
        assertStep("a!code", RunEvent.Step.local(StepKind.VALUE, "x\t1"), "04", "x\t1");
    }

    @Test
    void aMarkWasTheBeginningOfADetail() {
        var done = new RunCommand.Mark(List.of("a"), RunCommand.Mark.As.DONE, "r", 9);
        var skipped = new RunCommand.Mark(List.of("a"), RunCommand.Mark.As.SKIPPED, "r", 9);
        var task = new RunEvent.Step(StepKind.TASK, 0, "", 0, Optional.of(new StepArguments(1, 2, List.of())));
        assertStep("a", task.endedBy(done), "00", "marked as done: r\0" + "1,2");
        assertStep("a", RunEvent.Step.local(StepKind.SKIPPED, "").endedBy(skipped), "07", "marked as skipped: r");
        assertStep("a", RunEvent.Step.local(StepKind.SIGNAL, "marked as done: r"), "03", "marked as done: r");
    }

    private static void assertStep(String path, RunEvent.Step step, String kind, String detail) {
        assertReads(
                "01" + text(path) + "01" + kind + "00" + text(detail) + "00 00 01 04",
                EventBatch.of(new RunEvent.Began(path, step, 0, 1, 4)));
    }

    @Test
    void theFlagsOfAFailureWereAmongTheClassesOfItsException() {
        Map.of(
                        "asset_check_failed", Failure.ofCheck("a", "m"),
                        "retry_cannot_help", Failure.ofRefusal("a", "m"))
                .forEach((mark, failure) -> assertReads(
                        "01 00 0161 00 016d 01" + text(mark) + "00 000000 01 0161", new Ending.Failed(failure)));
        String late = "01 00 0161 00 016d 02 0174" + text("retry_after:1500") + "00 000000 00";
        Failure failure =
                RecordCodec.read(EarlierBytes.of(late), Ending.Failed.class).failure();
        assertEquals(Duration.ofMillis(1_500), failure.retryAfter());
        assertReads(late, new Ending.Failed(failure, List.of()));
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(String text) {
        return "%02x".formatted(text.length()) + hex(text);
    }

    private static void assertBytes(RunEvent event, String fields) {
        assertReads("01 0161" + fields, EventBatch.of(event));
    }

    @Test
    void commandsKeepTheirBytes() {
        Map.<RunCommand, String>of(
                        new RunCommand.Start(VALUE, 4),
                        "01" + VALUE_BYTES + "04",
                        new RunCommand.Start(VALUE, 4, "t"),
                        "06" + VALUE_BYTES + "04 0174",
                        new RunCommand.Start(VALUE, 4).within(TraceContext.parse(TRACEPARENT, "a")),
                        "01" + VALUE_BYTES + "04 37"
                                + HexFormat.of().formatHex(TRACEPARENT.getBytes(StandardCharsets.UTF_8)) + "0161",
                        new RunCommand.Start(VALUE, 4, "t", Optional.empty(), VALUE),
                        "06" + VALUE_BYTES + "04 0174 00 00" + VALUE_BYTES,
                        new RunCommand.Define("a", VALUE, Value.NOTHING, Value.NOTHING),
                        "02 0161" + VALUE_BYTES + "000000 000000",
                        new RunCommand.Send("a", "b", VALUE, false),
                        "03 0161 0162" + VALUE_BYTES + "00",
                        new RunCommand.Restart(List.of("a"), List.of()),
                        "04 01 0161 00",
                        RunCommand.Control.KILL,
                        "05 03",
                        new RunCommand.SkipPause(Map.of("a", 2)),
                        "07 01 0161 02")
                .forEach((command, fields) -> assertReads("01" + fields, command));
    }

    @Test
    void commandsOfTheLastReleaseKeepTheirBytes() {
        var code = new RunCommand.Define("a", VALUE, Value.NOTHING, Value.NOTHING);
        String fields = "01 02 0161" + VALUE_BYTES + "000000 000000";
        assertReads(fields + VALUE_BYTES, code.withChecks(VALUE));
        assertReads(fields + "000000 01 03 00", code.withVersion(Optional.of(3)));
        assertReads(fields + "000000 00 09", code.since(9));
        assertReads("01 04 00 00 01 0161", new RunCommand.Restart(List.of(), List.of(), List.of("a")));
        assertReads("01 08 01 0161 01 0172 09", new RunCommand.Mark(List.of("a"), RunCommand.Mark.As.SKIPPED, "r", 9));
        assertReads("01 09 0172 0173", new RunCommand.CopiedFrom("r", "s"));
        assertReads("01 05 00", RunCommand.Control.PAUSE);
    }

    @Test
    void theKindsOfItsStepsAreNoPartOfTheCodeOfARun() {
        var code = new RunCommand.Define("a", VALUE, Value.NOTHING, Value.NOTHING);
        RunCommand.Define described = code.withFileSteps(Optional.of(VALUE));

        assertTrue(described.hasCodeOf(code));
    }

    @Test
    void summariesEndingsAndSmallRecordsKeepTheirBytes() {
        var summary = new RunSummary(new RunSummary.Identity("a", 2, "b", 3), "c", RunSummary.State.FAILED, 5, "d");
        assertReads("01 0161 02 0162 03 0163 04 05 0164", summary);
        assertReads("01 0161 02 0162 03 0163 04 05 0164 07", summary.withVersion(Optional.of(7)));
        assertReads("01 01" + VALUE_BYTES, new Ending.Succeeded(VALUE));
        assertReads("01 00" + FAILURE_BYTES + "01 0161", new Ending.Failed(FAILURE));
        assertReads("612d31", new RunId("a-1"));
        assertReads("01 ac02", new Counter(300));
        assertReads("01" + VALUE_BYTES, VALUE);
    }

    @Test
    void otherBytesAreRefused() {
        for (byte[] record : List.of(new byte[] {2}, bytes("09"), bytes("05 04"), bytes("03 7f61"), bytes("01")))
            assertThrows(UnreadableRecord.class, () -> RecordCodec.read(record, RunCommand.class));
    }
}
