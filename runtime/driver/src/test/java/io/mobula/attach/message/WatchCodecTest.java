package io.mobula.attach.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.attach.proto.WatchAskProto;
import io.mobula.core.host.HostResourceUsers;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.output.Printed;
import io.mobula.output.Std;
import io.mobula.report.EndedTasks;
import io.mobula.report.JobHistory;
import io.mobula.report.JobReport;
import io.mobula.report.Load;
import io.mobula.report.LoadSlice;
import io.mobula.report.MachineUse;
import io.mobula.report.ObjectRow;
import io.mobula.report.ProcessUse;
import io.mobula.report.ProfileFrame;
import io.mobula.report.Span;
import io.mobula.report.TaskBar;
import io.mobula.report.TaskCount;
import io.mobula.report.TaskPosition;
import io.mobula.report.TaskRow;
import io.mobula.report.ThreadStack;
import io.mobula.watch.NodeEvent;
import io.mobula.watch.Severity;
import io.mobula.watch.WatchAnswer;
import io.mobula.watch.WatchAsk;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WatchCodecTest {
    static List<WatchAsk> asks() {
        return List.of(
                new WatchAsk.Tasks(WatchAsk.Filter.NONE, WatchAsk.Scope.ALL, TaskPosition.START, 100),
                new WatchAsk.Tasks(
                        new WatchAsk.Filter(
                                Optional.of("driver-7"), Optional.of(TaskRow.State.CANCELLED), Optional.of("fit")),
                        WatchAsk.Scope.HOSTED,
                        new TaskPosition(5, -2, 3),
                        1),
                new WatchAsk.Objects(5),
                new WatchAsk.Events(3, 1_000, 10),
                new WatchAsk.Spans(65_536),
                new WatchAsk.ResourceUsers(),
                new WatchAsk.Usage(),
                new WatchAsk.Stacks(),
                new WatchAsk.Profile(Duration.ofSeconds(5)),
                new WatchAsk.AddChange("deploy 1", "deployed"),
                new WatchAsk.Job("driver-7", 3),
                new WatchAsk.Clock());
    }

    @ParameterizedTest
    @MethodSource("asks")
    void everyQuestionArrivesAsItWasAsked(WatchAsk ask) throws Exception {
        byte[] bytes = AttachCodec.encode(1, new ToNode.Watch(ask));
        assertEquals(new AttachCodec.Numbered<>(1, new ToNode.Watch(ask)), AttachCodec.toNode(bytes));
    }

    @Test
    void aReportOnAJobArrivesAtItsNodeAndFromThereAtItsReader() throws Exception {
        var bar = new TaskBar("fit", TaskRow.State.RUNNING, 1, 2, 3, 4);
        var slice = new LoadSlice(5, 6, new Load(1, 2, 3, 4, 5, 6, 7, 8, 9));
        var report = new JobReport(
                "driver-7",
                "node-1.1",
                8,
                List.of(new JobReport.Group(
                        "fit", new JobReport.Submitted(1, 2, 3, 4, 5, 6), new JobReport.Ran(7, 8, 9, 10, 11))),
                List.of(new JobReport.Cause("a.B: c", "a.B", "Fit.java:3", "a.B: c\n\tat Fit.run", "fit", 3, true)),
                List.of(bar),
                List.of(
                        new JobReport.OpenMap("map", 1, Optional.of(0L), 3),
                        new JobReport.OpenMap("lazy", 4, Optional.empty(), 5)),
                slice,
                true);
        for (ToNode message : List.of(new ToNode.Report(report), new ToNode.Watch(new WatchAsk.Job("driver-7", 9))))
            assertEquals(new AttachCodec.Numbered<>(1, message), AttachCodec.toNode(AttachCodec.encode(1, message)));
        var answer = new ToDriver.Watched(
                new WatchAnswer.Job(new JobHistory(List.of(report), List.of(slice), 2, 3), List.of(bar)));
        assertEquals(new AttachCodec.Numbered<>(2, answer), AttachCodec.toDriver(AttachCodec.encode(2, answer)));
    }

    static List<WatchAnswer> answers() {
        var users = new HostResourceUsers(
                Map.of(ProcessId.driver(7), 3),
                Map.of(ProcessId.driver(7), new Demand(List.of(new Demand.Amount("cpu", 30_000)))),
                Set.of(new ActorId(-1, 2)),
                Set.of(new GroupId(3, -4)),
                Map.of(ProcessId.driver(8), "its quota"));
        return List.of(
                new WatchAnswer.Tasks(
                        List.of(
                                new WatchAnswer.Listed(
                                        new TaskRow(
                                                "ab",
                                                "fit",
                                                "driver-7",
                                                "left",
                                                Optional.of("actor-1"),
                                                2,
                                                TaskRow.State.WAITING,
                                                Optional.empty(),
                                                Optional.empty(),
                                                Optional.empty(),
                                                Optional.empty()),
                                        new TaskPosition(2, 1, 1)),
                                new WatchAnswer.Listed(
                                        new TaskRow(
                                                "cd",
                                                "fit",
                                                "driver-7",
                                                "right",
                                                Optional.empty(),
                                                1,
                                                TaskRow.State.FAILED,
                                                Optional.of(0L),
                                                Optional.of(5L),
                                                Optional.of("a.B: c"),
                                                Optional.of("Fit.java:3")),
                                        new TaskPosition(5, -1, -1))),
                        List.of(new TaskCount("driver-7", "fit", TaskRow.State.QUEUED, 1_000_000)),
                        List.of("driver-8")),
                new WatchAnswer.Objects(List.of(new ObjectRow("ab", 1L << 40, "COPY", "left", "node-1.1", 2)), 1),
                new WatchAnswer.Events(
                        List.of(new NodeEvent(1, 2, Severity.ERROR, "left", "right", "died", "died 1")), 7),
                new WatchAnswer.Spans(
                        List.of(new Span(
                                Span.Kind.LATER_CALL, Span.Ending.CANCELLED, -5, 6, 31, "add", "ab", -1, 1, 0, 0, 0)),
                        Map.of(31L, "reader-1"),
                        -9,
                        12),
                new WatchAnswer.ResourceUsers(users),
                new WatchAnswer.Usage(
                        new ProcessUse("node-1.1", 42, Optional.empty(), Optional.of(5L), 1, 2, 3, 4),
                        Optional.of(new MachineUse(
                                Optional.of(0.0),
                                Optional.of(1L),
                                Optional.of(2L),
                                Optional.empty(),
                                Optional.empty())),
                        users,
                        new EndedTasks(7, 8, 9)),
                new WatchAnswer.Stacks(
                        List.of(new ThreadStack("main", "BLOCKED", true, Optional.of("a lock"), List.of("A.b")))),
                new WatchAnswer.Profile(Optional.empty()),
                new WatchAnswer.Profile(
                        Optional.of(new ProfileFrame("all", 2, List.of(new ProfileFrame("A.b", 1, List.of()))))),
                new WatchAnswer.Clock(77));
    }

    @ParameterizedTest
    @MethodSource("answers")
    void everyAnswerArrivesAsItWasGiven(WatchAnswer answer) throws Exception {
        byte[] bytes = AttachCodec.encode(2, new ToDriver.Watched(answer));
        assertEquals(new AttachCodec.Numbered<>(2, new ToDriver.Watched(answer)), AttachCodec.toDriver(bytes));
    }

    @Test
    void printedLinesArriveAsTheyWerePrinted() throws Exception {
        var printed = new ToDriver.Printed(
                ProcessId.node(2, 3),
                List.of(
                        new Printed.Line(Std.ERR, 5, "fit left", ""),
                        new Printed.LeftOut(90_000),
                        new Printed.Line(Std.OUT, 6, "Counter actor hits left", "grüße ✓")));
        assertEquals(
                printed, AttachCodec.toDriver(AttachCodec.encode(0, printed)).message());
        var lines = new ToNode.Lines(ProcessId.driver(4), printed.lines());
        for (ToNode message : List.of(
                lines, new ToNode.SendPrinted(lines.driver()), new ToNode.CallDriver(lines.driver(), DriverNeed.BULK)))
            assertEquals(
                    message, AttachCodec.toNode(AttachCodec.encode(1, message)).message());
        for (ToDriver message : List.of(
                new ToDriver.NotHome(),
                new ToDriver.Dial(printed.from(), DriverNeed.SESSION),
                new ToDriver.Listens(new Listening(Optional.of("job-abc"), Listening.Mode.LINES))))
            assertEquals(
                    message,
                    AttachCodec.toDriver(AttachCodec.encode(1, message)).message());
        for (Listening how : List.of(
                new Listening(Optional.empty(), Listening.Mode.LINES),
                new Listening(Optional.of("job-abc"), Listening.Mode.NAMES_ONLY)))
            assertEquals(
                    new ToNode.Listen(how),
                    AttachCodec.toNode(AttachCodec.encode(1, new ToNode.Listen(how)))
                            .message());
    }

    @Test
    void aQuestionCannotAskForAnAnswerOfAnySize() throws Exception {
        byte[] bytes = AttachCodec.encode(1, new ToNode.Watch(new WatchAsk.Objects(Integer.MAX_VALUE)));
        assertEquals(
                new ToNode.Watch(new WatchAsk.Objects(WatchAsk.MOST_SPANS)),
                AttachCodec.toNode(bytes).message());
    }

    @Test
    void anUnknownStateIsRefused() {
        var unknown = WatchAskProto.newBuilder()
                .setTasks(WatchAskProto.Tasks.newBuilder().setState(99))
                .build();
        assertThrows(IllegalArgumentException.class, () -> ReportCodec.watch(unknown));
    }
}
