package io.mobula.controlapi.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.RunStorage;
import io.mobula.controlapi.ApiFixture;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.WorkflowFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The steps of workflow files as their authors have written them. Each test has its own workflow. */
@Timeout(180)
class FoldedStepsTest {
    @TempDir
    private static Path folder;

    private static ApiFixture api;

    @BeforeAll
    static void start() {
        api = ApiFixture.embedded(folder);
    }

    @AfterAll
    static void stop() {
        api.close();
    }

    private static JsonNode get(String path) {
        return api.get("/api/v1/" + path).ok();
    }

    /** Asks again whenever the run has a new event. */
    private static JsonNode await(String run, String part, Predicate<JsonNode> isReady) {
        RecordJournal journal = RecordJournal.of(RunStorage.of(api.session()));
        while (true) {
            long version = journal.version(Streams.EVENTS.of(run));
            JsonNode answer = get("runs/" + run + part);
            if (isReady.test(answer)) return answer;
            journal.changed(Streams.EVENTS.of(run), version).join();
        }
    }

    private static JsonNode awaitState(String run, String state) {
        return await(run, "", now -> now.at("/run/state").asString().equals(state));
    }

    private static List<String> texts(JsonNode items, String pointer) {
        return items.valueStream().map(item -> item.at(pointer).asString("")).toList();
    }

    private static List<String> steps(String run) {
        return get("runs/" + run + "/steps?fold=true")
                .get("items")
                .valueStream()
                .map(step ->
                        step.get("path").asString() + " " + step.get("state").asString())
                .toList();
    }

    private static void register(String name, String steps) throws IOException {
        String yaml = "{name: " + name + ", steps: {" + steps + "}}";
        Workflows.on(api.session()).register(WorkflowFile.load(Files.writeString(folder.resolve("flow.yaml"), yaml)));
    }

    private static void run(String name, String steps) throws IOException {
        register(name, steps);
        var _ = api.post("/api/v1/workflows/" + name + "/runs", Map.of()).ok();
    }

    @Test
    void allRoundsOfAWaitAreOneStepThatNamesTheOtherWorkflow() throws Exception {
        run("report", "w: {wait-for: {workflow: extract, every: 100ms}}");
        JsonNode progress = await(
                "report-1",
                "/progress?fold=true",
                now -> now.at("/waits/0/poll/checks").asInt(0) > 3);

        assertEquals(1, progress.get("steps").asInt());
        assertEquals("run", progress.at("/waits/0/for").asString());
        assertEquals("w", progress.at("/waits/0/step").asString());
        assertEquals("extract", progress.at("/waits/0/poll/workflow").asString());
        assertTrue(progress.at("/waits/0/poll/lastOutput").asString().contains("extract is not registered"));
        assertEquals(
                "waits for a run of extract",
                get("runs?workflow=report").at("/items/0/note").asString());
        assertEquals(List.of("w waiting"), steps("report-1"));
        assertEquals(List.of("w"), texts(get("runs/report-1/timeline?fold=true").get("items"), "/title"));
        assertEquals(List.of("w"), texts(get("runs/report-1/cells?fold=true").get("cells"), "/name"));
        assertTrue(texts(get("runs/report-1/progress").get("names"), "/name").contains("w/check"));
        var _ = api.post("/api/v1/runs/report-1/cancel").ok();
        var _ = awaitState("report-1", "cancelled");
        assertEquals(List.of("w cancelled"), steps("report-1"));
    }

    @Test
    void aWaitSucceedsWithTheOtherRunAlsoInAMapAndInAnInnerWorkflow() throws Exception {
        register("part", "one: {value: 1}");
        Files.writeString(
                folder.resolve("inner.yaml"), "{name: inner, steps: {check: {start: {workflow: part, every: 10ms}}}}");
        run("whole", "each: {for-each: [1, 2], steps: {sub: {workflow: inner.yaml}}}");
        var _ = awaitState("whole-1", "succeeded");

        assertEquals(
                List.of("each[0]/sub/check succeeded", "each[1]/sub/check succeeded"),
                steps("whole-1").stream().sorted().toList());
    }

    @Test
    void aTimeoutIsOneFailureOfItsStepUntilThatIsMarked() throws Exception {
        run("late", "w: {wait-for: {workflow: never, every: 1h}, timeout: 500ms}");
        JsonNode failure = awaitState("late-1", "failed").get("failure");

        assertEquals(failure, get("runs/late-1/progress?fold=true").get("firstFailure"));
        assertEquals(List.of("w failed"), steps("late-1"));
        assertEquals(failure, get("runs/late-1/step?path=w&fold=true").at("/attempts/0/failure"));
        assertEquals(
                "w!timeout",
                get("runs/late-1/progress").at("/firstFailure/step").asString());
        assertEquals(
                1,
                texts(get("runs/late-1/logs").get("entries"), "/text").stream()
                        .filter(text -> text.contains(failure.get("message").asString()))
                        .count());

        var _ = api.post("/api/v1/runs/late-1/mark", Map.of("step", "w", "as", "done", "reason", "loaded by hand"))
                .ok();
        var _ = awaitState("late-1", "succeeded");
        assertEquals(List.of("w succeeded"), steps("late-1"));
        assertEquals(
                "done",
                get("runs/late-1/step?path=w&fold=true").at("/step/mark").asString());
        assertEquals(
                1,
                get("runs/late-1/progress?fold=true").at("/names/0/marks/done").asInt());
        assertEquals(
                1, get("runs/late-1/cells?fold=true").at("/cells/0/marks/done").asInt());
    }

    @Test
    void theLogHasTheErrorOutputOfACommandOnceAlsoForAFollower() throws Exception {
        Path gate = folder.resolve("gate");
        run(
                "broken",
                "s: {retry: 0, shell: 'echo locked >&2; until test -e " + gate + "; do sleep 0.1; done; exit 3'}");
        JsonNode first = await("broken-1", "/logs", log -> !log.get("entries").isEmpty());
        Files.createFile(gate);
        var _ = awaitState("broken-1", "failed");

        for (int offset : List.of(0, first.get("nextOffset").asInt())) {
            JsonNode entries = get("runs/broken-1/logs?offset=" + offset).get("entries");
            assertTrue(texts(entries, "/text").getLast().endsWith(" ended with exit code 3."), entries::toString);
        }
    }

    @Test
    void theTimeoutOfABlockHasTheNameOfTheBlock() throws Exception {
        run("slow", "b: {timeout: 200ms, steps: {nap: {sleep: 1h}}}");
        JsonNode failure = awaitState("slow-1", "failed").get("failure");

        assertEquals(failure, get("runs/slow-1/progress?fold=true").get("firstFailure"));
        assertEquals("b failed", steps("slow-1").getFirst());
        assertFalse(get("runs/slow-1/timeline?fold=true").toString().contains("!"));
    }

    @Test
    void theDeadlineOfATaskIsTheFailureOfItsAttempt() throws Exception {
        run("due", "t: {command: [sleep, '3600'], deadline: 500ms}");
        JsonNode failure = awaitState("due-1", "failed").get("failure");

        assertEquals(List.of("t failed"), steps("due-1"));
        assertEquals(failure, get("runs/due-1/step?path=t&fold=true").at("/attempts/0/failure"));
    }

    @Test
    void theGraphsOfARunAndOfAVersionNameTheKindsOfTheFile() throws Exception {
        run("kinds", """
                a: {value: 1}, b: {after: a, steps: {c: {shell: 'true'}}, finally: {d: {command: ['true']}}},
                w: {after: b, when: '${{ steps.a == 2 }}', wait-for: other}""");
        var _ = awaitState("kinds-1", "succeeded");

        for (String graph : List.of("runs/kinds-1/graph", "workflows/kinds/versions/1/graph")) {
            assertEquals(
                    List.of("command", "shell", "steps", "value", "wait-for"),
                    texts(get(graph + "?fold=true").get("nodes"), "/fileKind").stream()
                            .sorted()
                            .toList());
            assertTrue(texts(get(graph).get("nodes"), "/name").contains("w/check"));
        }
        assertEquals(
                "command",
                get("runs/kinds-1/steps?text=finally").at("/items/0/fileKind").asString());
    }
}
