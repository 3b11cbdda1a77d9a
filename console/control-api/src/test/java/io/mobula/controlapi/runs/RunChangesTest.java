package io.mobula.controlapi.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.controlapi.ApiFixture;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Streams;
import io.mobula.run.progress.Headline;
import io.mobula.run.progress.ProgressHeader;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The long poll of views, with streams that the test writes. */
class RunChangesTest {
    private static final String CHANGES = "/api/v1/run-changes";
    private static final String NOTHING = "[] []";

    @TempDir
    private Path folder;

    private ApiFixture api;
    private RunStore store;
    private String cursor;

    @BeforeEach
    void start() {
        api = ApiFixture.embedded(folder);
        store = new RunStore(RecordJournal.of(RunStorage.of(api.session())));
        assertEquals("all", follow(api.get(CHANGES).ok()));
    }

    @AfterEach
    void stop() {
        api.close();
    }

    /** Moves the cursor, and returns "all", or the ids of the changed runs and of those with progress. */
    private String follow(JsonNode part) {
        cursor = part.get("next").asString();
        return part.get("all").asBoolean()
                ? "all"
                : part.get("runs").findValuesAsString("id") + " "
                        + part.get("progress")
                                .valueStream()
                                .map(JsonNode::asString)
                                .toList();
    }

    private String changes(int waitMillis) {
        return follow(api.get(CHANGES + "?waitMillis=" + waitMillis + "&after=" + cursor)
                .ok());
    }

    private String changesDuring(Runnable action) {
        var waiting = CompletableFuture.supplyAsync(() -> changes(30_000), Thread::startVirtualThread);
        action.run();
        String reported = waiting.join();
        // A change that happens while a poll reads may be reported once more.
        String next = changes(0);
        if (!next.equals(reported)) assertEquals(NOTHING, next);
        return reported;
    }

    private void startRun(String workflow, String program) {
        var change = new Transaction();
        var run = new RunSummary.Identity(workflow, 1, "", 0);
        RunStore.setSummary(change, new RunSummary(run, program, RunSummary.State.RUNNING, 0, ""));
        store.journal().commit(change);
    }

    private static Transaction heartbeat(long rewrites, long nowMillis) {
        var edition = new ProgressHeader.Edition(1, rewrites);
        var header = new ProgressHeader(edition, true, nowMillis, new Headline(0, 0, Map.of()), Optional.empty());
        return new Transaction().setHeader(Streams.PROGRESS.of("sweep.s-1"), RecordCodec.bytes(header));
    }

    @Test
    void statesAndStepsAreReportedAndThenForgotten() {
        String program = RunStorage.of(api.session()).program();
        assertEquals("[a-1] []", changesDuring(() -> startRun("a", program)));
        assertEquals(NOTHING, changes(0));
        var step = new Transaction().append(Streams.EVENTS.of("a-1"), new byte[1]);
        assertEquals("[] [a-1]", changesDuring(() -> store.journal().commit(step)));
        assertEquals(NOTHING, changes(0));
        store.delete(store.find("a-1").orElseThrow());
        assertEquals("[a-1] []", changes(0));
    }

    @Test
    void aHeartbeatIsNoProgress() {
        store.journal().commit(heartbeat(1, 0));
        assertEquals("[] [sweep.s-1]", changes(0));
        store.journal().commit(heartbeat(1, 5_000));
        assertEquals(NOTHING, changes(0));
        store.journal().commit(heartbeat(1, 6_000).append(Streams.PROGRESS.of("sweep.s-1"), new byte[1]));
        store.journal().commit(heartbeat(1, 11_000));
        String before = cursor;
        assertEquals("[] [sweep.s-1]", changes(0));
        cursor = before; // another follower
        assertEquals("[] [sweep.s-1]", changes(0));
        store.journal().commit(heartbeat(2, 12_000));
        assertEquals("[] [sweep.s-1]", changes(0));
    }

    @Test
    void theEndOfAnEmbeddedProgramIsAChangeWithoutAWrite() {
        Mobula other = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        startRun("a", RunStorage.of(other).program());
        assertEquals("[a-1] []", changes(0));
        assertEquals("all", changesDuring(other::close));
        assertEquals("paused", api.get("/api/v1/runs").ok().at("/items/0/state").asString());
        assertEquals(NOTHING, changes(0));
    }

    @Test
    void aRegistrationAndItsRemovalConcernAll() {
        Workflows.on(api.session()).register(Workflow.durable("offered", String.class, (_, text) -> text));
        assertEquals("all", changes(0));
        assertEquals(NOTHING, changes(0));
        assertEquals(204, api.delete("/api/v1/workflows/offered").status());
        assertEquals("all", changes(0));
    }

    @Test
    void tooManyChangesAndACursorOfAnotherJournalConcernAll() {
        var steps = new Transaction();
        for (int run = 0; run <= 1_000; run++) steps.append(Streams.EVENTS.of("a-" + run), new byte[1]);
        store.journal().commit(steps);
        assertEquals("all", changes(0));
        cursor = "999" + cursor;
        assertEquals("all", changes(0));
        assertEquals(NOTHING, changes(0));
        assertEquals(400, api.get(CHANGES + "?after=7").status());
    }
}
