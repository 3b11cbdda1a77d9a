package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AssetsTest {
    private static final Cache DAY = Cache.forTime(Duration.ofDays(1));

    /** The input is the table's row count, which is also its result and its version. */
    private static final Workflow<Integer, String> ETL = Workflow.define("etl", Integer.class, (w, rows) -> {
        var raw = w.task("extract").reads("raw").run(() -> rows.get());
        var table = w.task("load").produces("table").run(() -> {
            AssetOutput.of("table")
                    .version("rows-" + raw.get())
                    .metadata("rows", raw.get())
                    .check("not empty", CheckLevel.BLOCK, raw.get() > 0)
                    .check("large", CheckLevel.WARN, raw.get() > 100);
            return raw.get();
        });
        return w.task("fit").cache(DAY).produces("model").run(() -> "model of " + table.get());
    });

    private static final Workflow<Void, Integer> REPORT = Workflow.durable(
            "report",
            Void.class,
            (w, _) -> w.task("write").reads("table").produces("report").run(() -> 1));

    @TempDir
    private Path folder;

    private Mobula mobula;
    private Workflows workflows;
    private Assets assets;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        workflows = Workflows.on(mobula);
        assets = Assets.on(mobula);
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private AssetVersion latest(String asset) {
        return assets.find(asset).orElseThrow().latest();
    }

    private String stale() {
        return assets.list().stream()
                .flatMap(asset -> asset.reasons().stream()
                        .map(reason -> asset.name() + " " + reason.kind() + " " + reason.subject()))
                .collect(Collectors.joining(", "));
    }

    private static void assertFails(WorkflowException.Code code, String text, Run<?> run) {
        WorkflowException failure = assertThrows(WorkflowException.class, run::result);
        assertEquals(code, failure.code(), failure.getMessage());
        assertTrue(failure.getMessage().contains(text), failure.getMessage());
    }

    @Test
    void aVersionHasItsProducerInputsAndMetadataAndOutlivesItsRun() {
        assets.record(Asset.named("raw"), raw -> raw.version("monday"));
        Run<String> run = workflows.scheduledFor(Instant.EPOCH).start(ETL, 5);
        run.result();
        assertEquals(
                List.of("extract", "load", "fit"),
                run.steps().stream().map(StepStatus::path).toList());
        assertEquals(Comparison.Verdict.SAME, workflows.compare(ETL, run.id()).verdict());
        run.delete();

        AssetVersion table = latest("table");
        AssetVersion.Step step = table.producer().orElseThrow();
        assertEquals(new AssetVersion.Step("etl", "etl-1", "load", step.code(), Instant.EPOCH), step);
        assertEquals(Map.of("raw", "monday"), table.inputs());
        assertEquals(Map.of("rows", "5"), table.metadata());
        assertEquals(
                List.of(true, false),
                table.checks().stream().map(AssetCheck::passed).toList());
        assertEquals(Map.of("table", table.version()), latest("model").inputs());
        assertEquals("", stale());
    }

    @Test
    void anUnchangedVersionOrACachedStepMakesNothingStale() {
        workflows.start(ETL, 5).result();
        workflows.start(REPORT, null).result();
        assets.record(Asset.named("raw"));
        assertEquals("model INPUT_STALE table, report INPUT_STALE table, table INPUT_CHANGED raw", stale());

        Run<String> same = workflows.start(ETL, 5);
        same.result();
        assertEquals(StepStatus.State.CACHED, same.steps().getLast().state());
        assertEquals("", stale());
        assertEquals(
                List.of(2, 1),
                List.of(
                        assets.versions("table").size(),
                        assets.versions("model").size()));

        workflows.start(ETL, 6).result();
        assertEquals("report INPUT_CHANGED table", stale());

        // The cache still has the model of 5 rows, but the asset has been overwritten.
        Run<String> back = workflows.start(ETL, 5);
        back.result();
        assertEquals(StepStatus.State.SUCCEEDED, back.steps().getLast().state());
        assertEquals("", stale());
    }

    @Test
    void aCachedStepRunsAgainWhenAnAssetThatItReadsHasChanged() {
        Trace trace = Trace.in(folder);
        Workflow<Void, Long> count = Workflow.durable(
                "count", (w, _) -> w.task("count").cache(DAY).reads("raw").run(() -> trace.note("ran")));
        assertEquals(1, workflows.start(count, null).result());
        assertEquals(1, workflows.start(count, null).result());
        assets.record(Asset.named("raw"));
        assertEquals(2, workflows.start(count, null).result());
    }

    @Test
    void aStepThatReadsAnAssetKeepsTheVersionThatItsRunPassesOn() {
        Trace trace = Trace.in(folder);
        Workflow<String, Long> daily = Workflow.define("daily", String.class, (w, day) -> {
            var orders = w.task("load").produces("orders").run(() -> day.get());
            return w.task("sum").cache(DAY).reads("orders").produces("sum").run(() -> trace.note(orders.get()));
        });
        Run<Long> monday = workflows.start(daily, "monday");
        monday.result();
        workflows.start(daily, "tuesday").result();
        assertEquals("", stale());
        monday.replayFrom("sum").result();
        assertEquals("sum INPUT_CHANGED orders", stale());

        // The replay may have read Tuesday's orders too, so its result is not reused for Monday's.
        Run<Long> again = workflows.start(daily, "monday");
        again.result();
        assertEquals(StepStatus.State.SUCCEEDED, again.steps().getLast().state());
        assertEquals("", stale());
    }

    @Test
    void aFailedBlockingCheckStopsItsRunAndOtherWorkflows() {
        assertFails(
                WorkflowException.Code.ASSET_CHECK_FAILED,
                "of asset 'table' has failed check 'not empty'",
                workflows.start(ETL, 0));
        assertEquals(
                List.of("table"), assets.list().stream().map(AssetStatus::name).toList());
        assertEquals(AssetStatus.State.BLOCKED, assets.list().getFirst().state());
        assertEquals(1, assets.versions("table").size());
        Run<Integer> report = workflows.start(REPORT, null);
        assertFails(WorkflowException.Code.ASSET_CHECK_FAILED, "step write: it reads asset 'table'", report);

        assets.check("table", new AssetCheck("not empty", CheckLevel.BLOCK, true, "a holiday"));
        report.retry();
        assertEquals(1, report.result());

        // The exception does not hold for the next time that the check fails.
        assertFails(WorkflowException.Code.ASSET_CHECK_FAILED, "not empty", workflows.start(ETL, 0));
        assertEquals("report INPUT_STALE table, table CHECK_FAILED not empty", stale());
        workflows.start(ETL, 1).result();
        assertEquals(1, workflows.start(REPORT, null).result());
    }

    @Test
    void aStepCanBeACheck() {
        Trace trace = Trace.in(folder);
        Workflow<Void, Boolean> checked = Workflow.define("checked", (w, _) -> {
            var table = w.task("load").produces("table").run(() -> 1);
            var soft = w.task("soft")
                    .after(table)
                    .retry(Retry.none())
                    .check("table", CheckLevel.WARN, Command.of("false"));
            var hard = w.task("hard").after(soft).check("table", CheckLevel.BLOCK, () -> trace.note("hard") > 1);
            return w.task("publish", () -> hard.get() && !soft.get());
        });
        Run<Boolean> run = workflows.start(checked, null);
        assertFails(WorkflowException.Code.ASSET_CHECK_FAILED, "check 'hard'", run);
        assertEquals("table CHECK_FAILED hard", stale());
        assertFails(WorkflowException.Code.ASSET_CHECK_FAILED, "check 'hard'", workflows.start(REPORT, null));
        run.retry();
        assertTrue(run.result());
        assertEquals("", stale());
        assertTrue(
                latest("table").checks().getLast().message().contains("exit code 1"),
                latest("table").toString());
    }

    @Test
    void inputsAreInferredThroughMapsBlocksBranchesAndInnerWorkflows() {
        Workflow<Integer, Integer> inner = Workflow.define("inner", (w, n) -> {
            var first = w.task("first").produces("e").run(() -> n.get());
            return w.task("second").produces("f").run(() -> first.get());
        });
        Workflow<Void, Integer> graph = Workflow.define("graph", (w, _) -> {
            var list = w.task("list").produces("a").run(() -> List.of(1, 2));
            var other = w.task("other").produces("unrelated").run(() -> 0);
            var items = w.map("each", list, item -> w.task("twice", () -> 2 * item.get()));
            var block = w.block("block")
                    .after(items)
                    .andFinally(() -> w.task("clean", () -> other.get()))
                    .run(() -> w.task("b").produces("b").run(() -> 1));
            Out<Integer> side = w.branch(
                    "side",
                    () -> true,
                    () -> w.task("yes").produces("c").run(() -> block.get()),
                    () -> w.task("no").produces("never").run(() -> 0));
            return w.task("inner").workflow(inner, w.task("d").produces("d").run(() -> side.get()));
        });
        workflows.start(graph, null).result();
        assertEquals(
                "a[] b[a] c[b] d[c] e[] f[e] unrelated[]",
                assets.list().stream()
                        .map(asset -> asset.name() + asset.latest().inputs().keySet())
                        .collect(Collectors.joining(" ")));
    }

    private static final Workflow<Void, Integer> LOAD = Workflow.define(
            "load", (w, _) -> w.task("write").reads("state").produces("table").run(() -> 1));

    @Test
    void anAssetFromTheResultOfAnInnerWorkflowIsStaleWhenThatAssetChanges() throws InterruptedException {
        Workflow<Void, Integer> middle =
                Workflow.define("middle", (w, none) -> w.task("load").workflow(LOAD, none));
        Workflow<Void, Integer> outer = Workflow.define("outer", Void.class, (w, none) -> {
            var rows = w.task("middle").workflow(middle, none);
            return w.task("fit").produces("model").run(() -> rows.get());
        });
        workflows.register(outer);
        workflows.start(outer, null).result();
        assertEquals(Map.of("table", latest("table").version()), latest("model").inputs());

        workflows.start(LOAD, null).result();
        assertEquals("model INPUT_CHANGED table", stale());
        assertEquals(
                RefreshStatus.State.SUCCEEDED,
                assets.refresh(Refresh.of("model")).state());
        assertEquals("", stale());
    }

    @Test
    void aStepThatWaitsForAnInnerWorkflowIsRefreshedWithoutIt() throws InterruptedException {
        Workflow<Void, Integer> outer = Workflow.define("outer", Void.class, (w, none) -> {
            var rows = w.task("load").workflow(LOAD, none);
            w.task("draw").after(rows).produces("chart").run(() -> 1);
            return w.task("fit").after(rows).produces("model").run(() -> 1);
        });
        workflows.register(outer);
        workflows.start(outer, null).result();
        workflows.start(LOAD, null).result();
        assertEquals("chart INPUT_CHANGED table, model INPUT_CHANGED table", stale());
        assertEquals(
                RefreshStatus.State.SUCCEEDED,
                assets.refresh(Refresh.of("model")).state());
        assertEquals(Map.of("table", latest("table").version()), latest("model").inputs());
        assertEquals("chart INPUT_CHANGED table", stale());
    }

    @Test
    void anInnerWorkflowGivesNoInputThatCouldNeverBeFresh() {
        Workflow<Void, Integer> cycle = Workflow.define("cycle", (w, none) -> {
            var rows = w.task("load").workflow(LOAD, none);
            return w.task("save").produces("state").run(() -> rows.get());
        });
        Workflow<Void, Integer> shared = Workflow.define("shared", (w, none) -> {
            var rows = w.task("load").workflow(LOAD, none);
            w.task("draw").produces("chart").run(() -> rows.get());
            return w.task("fit").produces("model").run(() -> rows.get());
        });
        workflows.start(cycle, null).result();
        workflows.start(shared, null).result();
        assertEquals(Map.of(), latest("state").inputs());
        assertEquals(Map.of(), latest("model").inputs());
    }

    @Test
    void anAssetIsStaleAfterItsStepWasUndoneUntilARetryMakesItAgain() {
        String ready = folder.resolve("ready").toString();
        Workflow<Void, Integer> booking = Workflow.define("booking", (w, _) -> {
            var kept = w.task("log").produces("log").run(() -> 1);
            var rows = w.task("load").after(kept).produces("table").run(() -> 1, _ -> {});
            return w.task("publish").after(rows).retry(Retry.none()).run(() -> {
                if (new File(ready).mkdir()) throw new IllegalStateException("not yet");
                return 1;
            });
        });
        Run<Integer> run = workflows.start(booking, null);
        assertThrows(WorkflowException.class, run::result);
        assertEquals("table FILES_CHANGED its step was undone", stale());

        run.retry();
        run.result();
        assertEquals("", stale());
    }

    @Test
    void aResultThatSaysNothingMakesANewVersionEachTime() {
        Workflow<Void, Integer> silent = Workflow.durable("silent", (w, _) -> {
            w.task("action").produces("action").run(() -> {});
            w.task("command").produces("command").run(Command.of("true"));
            w.task("given").produces("given").run(() -> {
                AssetOutput.of("given").version("v1");
            });
            return w.task("count").produces(Asset.named("count").newEachTime()).run(() -> 1);
        });
        workflows.start(silent, null).result();
        workflows.start(silent, null).result();
        assertEquals(
                List.of(2L, 2L, 1L, 2L),
                Stream.of("action", "command", "given", "count")
                        .map(asset -> assets.versions(asset).stream()
                                .map(AssetVersion::version)
                                .distinct()
                                .count())
                        .toList());
    }

    private static Workflow<Void, Command.Result> echo(String word) {
        return Workflow.define(
                "echo", Void.class, (w, _) -> w.task("say").produces("said").run(Command.of("echo", word)));
    }

    @Test
    void otherCodeInTheRegisteredWorkflowMakesItsAssetsStale() {
        workflows.start(ETL, 1).result();
        workflows.start(echo("a"), null).result();
        workflows.register(ETL);
        workflows.register(echo("a"));
        assertEquals("", stale());
        workflows.register(echo("b"));
        workflows.register(Workflow.define(
                "etl", Void.class, (w, _) -> w.task("fit").produces("model").run(() -> "other")));
        assertEquals(
                "model CODE_CHANGED etl, model STEP_CHANGED fit: its code, files, settings or variables have changed, said CODE_CHANGED echo, said STEP_CHANGED say: its code, files, settings or variables have changed",
                stale());
    }

    @Test
    void oldVersionsAreDroppedWithTheirChecks() {
        assets.record(Asset.named("hot"), first -> first.version("first"));
        assets.check("hot", new AssetCheck("old", CheckLevel.WARN, false, ""));
        List<Integer> items = IntStream.range(0, 250).boxed().toList();
        workflows
                .start(
                        Workflow.durable(
                                "many",
                                (w, _) -> w.map(
                                        "each",
                                        items,
                                        i -> w.task("make").produces("hot").run(() -> i))),
                        null)
                .result();
        List<AssetVersion> kept = assets.versions("hot");
        assertTrue(kept.size() >= 100 && kept.size() <= 200, "kept: " + kept.size());
        assertEquals(kept.getFirst(), latest("hot"));
        assertEquals(List.of(), RecordJournal.of(RunStorage.of(mobula)).listAll(Streams.ASSET_CHECK.of()));
    }

    @Test
    void aForgottenAssetLosesItsChecksAndMakesNothingStale() {
        workflows.start(ETL, 5).result();
        assets.check("table", new AssetCheck("audit", CheckLevel.BLOCK, false, ""));
        assertTrue(assets.forget("table"));
        assertFalse(assets.forget("table"));
        assertEquals("", stale());
        workflows.start(ETL, 5).result();
        assertEquals("", stale());
    }

    @Test
    void mistakesAreNamed() {
        for (String name : List.of("", " a", "a\tb", "--json", "x".repeat(201)))
            assertThrows(IllegalArgumentException.class, () -> Asset.named(name));
        assertThrows(IllegalStateException.class, () -> AssetOutput.of("table"));
        assertThrows(
                IllegalArgumentException.class,
                () -> Workflow.define(
                        "nap", (w, _) -> w.task("nap").produces("a").sleep(Duration.ZERO)));
        Workflow<Void, Integer> undeclared = Workflow.durable(
                "typo",
                (w, _) -> w.task("load").produces("table").run(() -> {
                    AssetOutput.of("tabel").metadata("rows", 1);
                    return 1;
                }));
        assertFails(
                WorkflowException.Code.STEP_FAILED,
                "'tabel', which the step does not declare",
                workflows.start(undeclared, null));
        Workflow<Void, Boolean> early =
                Workflow.durable("early", (w, _) -> w.task("check").check("table", CheckLevel.WARN, () -> true));
        assertFails(WorkflowException.Code.STEP_FAILED, "which has no version", workflows.start(early, null));
        String[] many =
                IntStream.range(0, 1_000).mapToObj(i -> i + "x".repeat(190)).toArray(String[]::new);
        Workflow<Void, Integer> large = Workflow.durable(
                "large",
                (w, _) -> w.task("all")
                        .reads(many)
                        .produces("a")
                        .produces("b")
                        .produces("c")
                        .run(() -> 1));
        assertFails(WorkflowException.Code.STEP_FAILED, "more than 1 MiB", workflows.start(large, null));
        assertEquals(List.of(), assets.list());
    }
}
