package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SlicesTest {
    private static final Queue<String> RAN = new ConcurrentLinkedQueue<>();
    private static final AtomicBoolean FIT_FAILS = new AtomicBoolean();

    private static final Workflow<Integer, String> TRAINING = Workflow.define("training", Integer.class, (w, rows) -> {
        var raw = w.task("fetch", () -> ran("fetch", rows.get()));
        var table = w.task("load").produces("table").run(() -> ran("load", raw.get() + 1));
        w.task("positive").check("table", CheckLevel.BLOCK, () -> ran("positive", table.get() > 0));
        w.task("plot").after(table).produces("plot").run(() -> ran("plot", "chart"));
        var doubled = table.map(count -> 2 * count);
        var model = w.task("fit").retry(Retry.none()).produces("model").run(() -> {
            if (FIT_FAILS.getAndSet(false)) throw new IllegalStateException("once");
            return ran("fit", "model of " + doubled.get());
        });
        return w.task("publish", () -> ran("publish", model.get()));
    });

    private static final Workflow<Void, Integer> NESTED = Workflow.define("nested", Void.class, (w, _) -> {
        var sum = w.block("main")
                .andFinally(() -> w.task("tidy", () -> ran("tidy", 0)))
                .run(() -> {
                    var items = w.task("list").produces("items").run(() -> ran("list", List.of(1, 2)));
                    var squares = w.map(
                            "each",
                            items,
                            item -> w.task("square")
                                    .produces("squares")
                                    .run(() -> ran("square", item.get() * item.get())));
                    return w.task("sum")
                            .produces("sum")
                            .run(() -> ran(
                                    "sum",
                                    squares.get().stream().mapToInt(i -> i).sum()));
                });
        return w.task("report").produces("report").run(() -> ran("report", sum.get()));
    });

    private Mobula mobula;
    private Workflows workflows;
    private Assets assets;

    private static <T> T ran(String step, T result) {
        RAN.add(step);
        return result;
    }

    private static String taken() {
        String steps = String.join(" ", RAN.stream().sorted().toList());
        RAN.clear();
        return steps;
    }

    @BeforeAll
    void connect(@TempDir Path folder) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        workflows = Workflows.on(mobula);
        assets = Assets.on(mobula);
    }

    @AfterAll
    void close() {
        mobula.close();
    }

    @BeforeEach
    void forget() {
        assets.list().forEach(asset -> assets.forget(asset.name()));
        RAN.clear();
    }

    private Run<String> train(Slice slice, int rows) {
        return workflows.slice(slice).start(TRAINING, rows);
    }

    private void assertRefused(Slice slice, String message) {
        var refusal =
                assertThrows(WorkflowException.class, () -> train(slice, 1).result());
        assertTrue(String.valueOf(refusal.getMessage()).contains(message), refusal.getMessage());
        assertEquals("", taken());
    }

    @Test
    void runsUpToAnAssetWithItsChecksAndThenOnlyWhatIsMissing() {
        assertNull(train(Slice.upTo("table"), 4).result());
        assertEquals("fetch load positive", taken());

        assertEquals("model of 10", train(Slice.missing(), 4).result());
        assertEquals("fit plot publish", taken());
        assertEquals(
                Map.of("table", assets.versions("table").getFirst().version()),
                assets.versions("model").getFirst().inputs());

        assertNull(train(Slice.missing(), 4).result());
        assertEquals("", taken());
    }

    @Test
    void aSliceFromAStepTakesTheResultThatMadeTheNewestVersion() {
        train(Slice.upTo("table"), 4).result();
        train(Slice.only("table"), 9).result();
        RAN.clear();

        assertEquals("model of 20", train(Slice.from("fit"), 4).result());
        assertEquals("fit publish", taken());
        assertNull(train(Slice.from("fit").and(Slice.upTo("model")), 4).result());
        assertEquals("fit", taken());
    }

    @Test
    void failsBeforeAnyStepIfSomethingCannotBeHad() {
        assertRefused(Slice.from("load"), "step load needs the result of step fetch");
        assertRefused(Slice.only("plot"), "asset 'table' is missing");
        assertRefused(Slice.from("publish").and(Slice.upTo("table")), "has no step");

        Run<String> first = train(Slice.upTo("table"), 4);
        first.result();
        first.delete();
        RAN.clear();
        assertRefused(Slice.from("fit"), "step fit needs the result of step load");
        train(Slice.only("model"), 4).result();
        assertEquals("fetch fit load positive", taken());
    }

    @Test
    void refusesNamesThatTheGraphLacksWithoutARun() {
        int runs = workflows.list().size();
        assertEquals(
                "No step produces asset 'tabel'. The workflow produces model, plot, table",
                assertThrows(IllegalArgumentException.class, () -> train(Slice.upTo("tabel"), 1))
                        .getMessage());
        assertThrows(IllegalArgumentException.class, () -> train(Slice.from("fitt"), 1));
        assertThrows(
                IllegalArgumentException.class,
                () -> workflows.slice(Slice.from("main/each/square")).start(NESTED, null));
        var plain = Workflow.durable("plain", Void.class, (_, _) -> 1);
        assertThrows(
                IllegalArgumentException.class,
                () -> workflows.slice(Slice.missing()).start(plain, null));
        assertEquals(runs, workflows.list().size());
    }

    @Test
    void aRetryKeepsTheChoiceUnlessItNamesAStep() {
        train(Slice.upTo("plot"), 4).result();
        FIT_FAILS.set(true);
        Run<String> run = train(Slice.missing(), 4);
        assertThrows(WorkflowException.class, run::result);
        assets.forget("plot");
        RAN.clear();

        run.retry();
        assertEquals("model of 10", run.result());
        assertEquals("fit publish", taken());
        run.retryFrom("plot");
        run.result();
        assertEquals("plot", taken());
    }

    @Test
    void cutsThroughBlocksAndTakesMapsWhole() {
        workflows.slice(Slice.upTo("items")).start(NESTED, null).result();
        assertEquals("list tidy", taken());
        assertEquals(
                5, workflows.slice(Slice.from("main/each")).start(NESTED, null).result());
        assertEquals("report square square sum tidy", taken());
        assertEquals(
                5, workflows.slice(Slice.only("report")).start(NESTED, null).result());
        assertEquals("report tidy", taken());
    }

    @Test
    void aKeyBelongsToOneSlice() {
        workflows.slice(Slice.upTo("table")).startOnce("day", TRAINING, 1).result();
        var taken = assertThrows(WorkflowException.class, () -> workflows.startOnce("day", TRAINING, 1));
        assertEquals(WorkflowException.Code.RUN_KEY_TAKEN, taken.code());
    }
}
