package io.mobula.controlapi.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.Transaction;
import io.mobula.controlapi.operation.Paging;
import io.mobula.controlapi.operation.Texts;
import io.mobula.journal.FolderJournal;
import io.mobula.run.log.EventBatch;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.Value;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.view.RunView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The step index and what is computed from it, with events that the test writes. */
class RunStepsTest {
    private static final String EVENTS = "events/job-1";
    private static final RunView RUNNING = new RunView(
            new RunSummary(new RunSummary.Identity("job", 1, "", 0), "p", RunSummary.State.RUNNING, 0, ""), false);

    private FolderJournal journal;
    private RunStore store;
    private RunSteps steps;

    @BeforeEach
    void open(@TempDir Path folder) {
        journal = FolderJournal.open(folder);
        store = new RunStore(RecordJournal.ofPrivate(journal));
        steps = new RunSteps(store, "job-1", 20);
    }

    @AfterEach
    void close() {
        journal.close();
    }

    private void write(RunEvent... events) {
        byte[] record = RecordCodec.bytes(EventBatch.of(events));
        store.journal().commit(new Transaction().append(EVENTS, record));
    }

    private static RunEvent began(String path, int retry, int attempt, long at) {
        return new RunEvent.Began(path, new RunEvent.Step(StepKind.TASK, 1, "", 0), retry, attempt, at);
    }

    private static RunEvent succeeded(String path, long at) {
        return new RunEvent.Succeeded(path, Value.NOTHING, false, at);
    }

    private static RunEvent failed(String path, OptionalLong retryAt, long at) {
        return new RunEvent.Failed(path, new Failure(path, Failure.Reason.THREW, "broken"), retryAt, at);
    }

    private void writeItems(int count) {
        var events = new ArrayList<RunEvent>(List.of(new RunEvent.Items("fit", 100)));
        for (int item = 0; item < count; item++) {
            String path = "fit[" + item + "]/train";
            events.addAll(List.of(began(path, 0, 1, 0), new RunEvent.Running(path, "n", 600), succeeded(path, 1_200)));
        }
        write(events.toArray(RunEvent[]::new));
    }

    private List<String> states() {
        return steps.current(RUNNING).rows().stream()
                .map(row -> row.view().path() + " " + Texts.word(row.view().state()))
                .toList();
    }

    private List<String> spans(int retry, long nowMillis) {
        return Timeline.of(steps.current(RUNNING), retry, Optional.empty(), new Paging(9, Optional.empty()), nowMillis)
                .items()
                .stream()
                .flatMap(row -> row.spans().orElseThrow().stream()
                        .map(span -> row.title() + " " + span.phase() + " " + span.fromMillis() + "-" + span.toMillis()
                                + (span.failed() ? " failed" : "")))
                .toList();
    }

    private static Progress progress(StepSnapshot run, long nowMillis) {
        return Progress.of(
                run,
                _ -> Optional.empty(),
                _ -> new Poll.Json(Optional.empty(), 0, Optional.empty()),
                Optional.empty(),
                nowMillis);
    }

    @Test
    void newRecordsAreAddedAndAReplacedLogIsReadAgain() {
        write(began("a", 0, 1, 0));
        write();
        assertEquals(List.of("a queued"), states());
        write(succeeded("a", 1), began("b", 0, 1, 1));
        assertEquals(List.of("a succeeded", "b queued"), states());
        store.journal().commit(new Transaction().delete(EVENTS));
        for (String path : List.of("w", "x", "y", "z")) write(began(path, 0, 1, 2));
        assertEquals(List.of("w queued", "x queued", "y queued", "z queued"), states());
    }

    @Test
    void aRetryDiscardsItsStepsButEachRetryHasItsTimeline() {
        write(began("a", 0, 1, 100), succeeded("a", 110), began("b", 0, 1, 110), new RunEvent.Running("b", "n", 130));
        write(failed("b", OptionalLong.of(170), 150));
        assertEquals(
                List.of("a brief 0-10", "b queued 10-30", "b running 30-50 failed", "b waiting 50-60"), spans(0, 160));
        Progress.Wait wait = progress(steps.current(RUNNING), 160).waits().getFirst();
        assertEquals(
                "retry 170", wait.awaited() + " " + wait.dueAt().orElseThrow().toEpochMilli());
        write(began("b", 0, 2, 170), failed("b", OptionalLong.empty(), 180));
        store.journal()
                .commit(new Transaction()
                        .append("commands/job-1", RecordCodec.bytes(new RunCommand.Restart(List.of("b"), List.of()))));
        assertEquals(List.of("a succeeded"), states());
        write(began("b", 1, 1, 9_000));
        assertEquals(List.of("a succeeded", "b queued"), states());
        assertEquals(List.of("b queued 0-5"), spans(1, 9_005));
        assertEquals(
                List.of("b waiting 50-70", "b brief 70-80 failed"),
                spans(0, 9_005).subList(3, 5));
    }

    @Test
    void aLongWaitIsShortenedInTheTimeline() {
        long day = 86_400_000;
        write(began("a", 0, 1, 0), failed("a", OptionalLong.of(day), 400));
        write(began("a", 0, 2, day), succeeded("a", day + 400));
        assertEquals(List.of("a brief 0-400 failed", "a waiting 400-500", "a brief 500-900"), spans(0, day + 400));
    }

    @Test
    void aMapHasItsSizeAnEstimateAndOneRowInTheTimeline() {
        writeItems(20);
        StepSnapshot run = steps.current(RUNNING);
        assertEquals(
                List.of(new Progress.OfName(
                        "fit/train",
                        Map.of("succeeded", 20),
                        Optional.empty(),
                        Optional.empty(),
                        100,
                        OptionalLong.of(1_200),
                        OptionalLong.of(4_800))),
                progress(run, 1_200).names());
        Timeline.Json timeline = Timeline.of(run, 0, Optional.empty(), new Paging(9, Optional.empty()), 1_200);
        assertEquals(1, timeline.total());
        double[] running =
                (double[]) timeline.items().getFirst().load().orElseThrow().get("running");
        assertEquals(List.of(0.0, 20.0), List.of(running[59], running[60]));
        assertEquals(
                20,
                Timeline.of(run, 0, Optional.of("fit"), new Paging(9, Optional.empty()), 1_200)
                        .total());
    }

    @Test
    void answersSayWhichOfTheirPartsChangeWithTime() {
        write(began("a", 0, 1, 0), new RunEvent.Running("a", "n", 400), began("b", 0, 1, 500));
        StepSnapshot run = steps.current(RUNNING);
        assertEquals(
                List.of(true, false),
                List.of(progress(run, 1_499).provisional(), progress(run, 1_500).provisional()));
        var paging = new Paging(9, Optional.empty());
        Timeline.Json timeline = Timeline.of(run, 0, Optional.empty(), paging, 600);
        assertEquals(Optional.of("tasks"), timeline.ongoing());
        assertEquals(
                List.of(false, true),
                timeline.items().getFirst().spans().orElseThrow().stream()
                        .map(Timeline.Span::open)
                        .toList());
        write(succeeded("a", 700), failed("b", OptionalLong.of(9_000), 700));
        assertEquals(
                Optional.of("waits"),
                Timeline.of(steps.current(RUNNING), 0, Optional.empty(), paging, 800)
                        .ongoing());
    }

    @Test
    void aboveTheLimitEndedStepsAreOnlyCounted() {
        write(began("open", 0, 1, 0));
        writeItems(50);
        assertEquals(18, states().size());
        assertEquals("open queued", states().getFirst());
        assertEquals(
                Map.of("queued", 1, "succeeded", 50),
                progress(steps.current(RUNNING), 0).states());
    }
}
