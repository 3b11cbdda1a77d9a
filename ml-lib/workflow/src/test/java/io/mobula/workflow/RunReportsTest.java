package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.api.Action;
import io.mobula.api.Retry;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code mobula runs} finds runs, steers them, and tells what people have done to them. */
class RunReportsTest extends OneSession {
    private static final Signal<Integer> GO = Signal.of("go", Integer.class);

    @TempDir
    private Path folder;

    private String runs(String line) {
        return call(new RunsCommand(), 0, List.of(line.split(" ", -1)));
    }

    private List<String> firstCells(String line) {
        return runs(line)
                .lines()
                .filter(row -> row.contains("|"))
                .map(row -> row.split("\\|", 2)[0])
                .sorted()
                .toList();
    }

    private Run<?> run(String id) {
        return workflows.find(id).orElseThrow();
    }

    private static Workflow<Integer, Integer> dividing(String name) {
        return Workflow.define(
                name,
                Integer.class,
                (w, n) -> w.task("divide").retry(Retry.none()).produces(name).run(() -> 6 / n.get()));
    }

    @Test
    void filtersOfAListAddUp() {
        workflows.register(dividing("red").label("colour", "red"));
        workflows.register(dividing("blue").label("colour", "blue"));
        for (String start : List.of("red 1", "red 0", "blue 0")) runs("start " + start);
        assertEquals(6, run("red-1").result());
        for (String id : List.of("red-2", "blue-1")) assertContains("/ by zero", failure(run(id)));

        assertEquals(List.of("red-1", "red-2"), firstCells("list red"));
        assertEquals(List.of("red-2"), firstCells("list red --state failed"));
        assertEquals(List.of("blue-1", "red-2"), firstCells("list --label colour --state failed"));
        assertEquals(List.of("blue-1"), firstCells("list --label colour=blue"));
        assertContains("There are no such runs", runs("list red --label colour=blue"));
        assertEquals(List.of("blue"), firstCells("workflows --label colour=blue"));
        assertContains("No such workflows", runs("workflows --label colour=green"));
    }

    @Test
    void aKeyStartsOneRunAndRefusesAnotherInputOrSlice() {
        workflows.register(dividing("keyed"));
        assertContains("Run keyed-1 has started", runs("start keyed 2 --key k --only keyed"));
        assertContains("Run keyed-1 has this key already", runs("start keyed 2.0 --key k --only keyed"));
        assertRefused("another input", () -> runs("start keyed 3 --key k --only keyed"));
        assertRefused("another slice: only keyed", () -> runs("start keyed 2 --key k"));
        assertEquals(3, run("keyed-1").result());
        assertEquals(List.of("keyed-1"), firstCells("list keyed"));
    }

    @Test
    void aLongRunShowsItsFailuresAndCountsTheRest() {
        Workflow<Void, List<Integer>> wide = Workflow.durable(
                "wide",
                (w, _) -> w.map("all", IntStream.range(0, 40).boxed().toList())
                        .minSuccess(0.9)
                        .each(n -> w.task("divide").retry(Retry.none()).run(() -> 1 / (n % 20))));
        workflows.start(wide, null).result();
        String brief = runs("show wide-1");
        assertContains("2 steps failed", brief);
        assertContains("all/divide|38 succeeded, 2 failed", brief);
        assertEquals(List.of("all/divide", "all[0]/divide", "all[20]/divide"), firstCells("show wide-1"));
        assertEquals(40, firstCells("show wide-1 --all").size());
    }

    @Test
    void retriesMarksAndReplaysStayInTheReport() {
        Workflow<Void, List<Void>> sending = Workflow.define(
                "marked",
                (w, _) -> w.map("each", w.value(List.of(1, 2)))
                        .afterFailure(AfterFailure.CONTINUE)
                        .each(_ -> w.task("send").retry(Retry.none()).run((Action) () -> {
                            throw new IOException("no server");
                        })));
        Run<?> run = workflows.start(sending, null);
        failure(run);
        runs("retry marked-1");
        failure(run);
        assertContains("Retried once, after the failure of each[0]/send and 1 more\n", runs("show marked-1"));

        assertRefused("not as 'finished'", () -> runs("mark marked-1 each/send finished --reason x"));
        runs("mark marked-1 each/send done --reason by-hand");
        run.result();
        assertContains("Step each[0]/send and 1 more marked as done: by-hand\n", runs("show marked-1"));

        assertRefused("either --from or --keep", () -> runs("retry marked-1 --from each --keep each"));
        runs("retry marked-1 --from each");
        assertContains("no server", failure(run));
        assertContains("by-hand (taken back by a retry)", runs("show marked-1"));
        assertContains("Retried 3 times, the last time from each\n", runs("show marked-1"));

        runs("retry marked-1 --from each --new-run");
        runs("delete marked-1");
        assertContains("no server", failure(run("marked-2")));
        assertContains("Replay of marked-1 (deleted) from each", runs("show marked-2"));
        assertFalse(runs("show marked-2").contains("Retried"));
    }

    @Test
    void aRetryAndAReplayWithNewCodeNameTheStepsThatKeepOldResults() {
        workflows.register(Workflow.define("bill", Integer.class, (w, _) -> {
            var load = w.task("load", () -> 30);
            return w.task("report").retry(Retry.none()).run(() -> Math.divideExact(load.get(), 0));
        }));
        runs("start bill 0");
        failure(run("bill-1"));
        workflows.register(Workflow.define("bill", Integer.class, (w, _) -> {
            var load = w.task("load", () -> 3);
            return w.task("report").run(() -> load.get());
        }));
        String kept = "Step load has changed, and keeps the result of its earlier version";
        assertContains(kept, runs("retry bill-1 --from report --latest --new-run"));
        assertContains(kept, runs("retry bill-1 --latest"));
        assertEquals(30, run("bill-1").result());
    }

    @Test
    void aRetryKeepsItsOwnCodeUnlessItAsksForTheLatest() {
        workflows.register(dividing("fixed"));
        runs("start fixed 0");
        failure(run("fixed-1"));
        workflows.register(Workflow.define(
                "fixed", Integer.class, (w, n) -> w.task("divide").run(() -> n.get() - 1)));

        assertContains("It keeps its own code", runs("retry fixed-1"));
        assertContains("/ by zero", failure(run("fixed-1")));
        assertContains("retry fixed-1 --latest", runs("show fixed-1"));
        runs("retry fixed-1 --latest");

        assertEquals(-1, run("fixed-1").result());
        assertContains("Version: 2 (before: 1)", runs("show fixed-1"));
        assertEquals(
                List.of("(divide) Version: 1", "(divide) Version: 1", "(divide) Version: 2"),
                runs("logs fixed-1")
                        .lines()
                        .filter(line -> line.contains("Version"))
                        .toList());
    }

    @Test
    void aPictureIsValidXmlAndGivesTheStateOfEachStep() throws Exception {
        Workflow<Void, Integer> drawn = Workflow.define("drawn", (w, _) -> {
            Out<List<Integer>> items = w.task("<a> & ü", () -> List.of(1, 0));
            Out<List<Integer>> parts = w.map("each", items)
                    .minSuccess(0.5)
                    .each(n -> w.task("divide").retry(Retry.none()).run(() -> 1 / n.get()));
            Out<Void> skipped = w.task("never").after(items).when(() -> false).run(() -> {});
            Out<Integer> go = w.task("go").after(parts).signal(GO);
            return w.task("last")
                    .after(skipped)
                    .run(() -> go.get() + items.get().size());
        });
        Run<?> run = workflows.start(drawn, null);
        Trace.awaitStep(run, "go", StepStatus.State.WAITING);
        Trace.awaitStep(run, "never", StepStatus.State.SKIPPED);

        NodeList texts = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(runs("graph drawn-1 --svg"))))
                .getElementsByTagName("text");
        var notes = new HashMap<String, String>();
        for (int i = 0; i < texts.getLength(); i += 2)
            notes.put(texts.item(i).getTextContent(), texts.item(i + 1).getTextContent());
        run.kill();

        assertEquals(
                Map.of(
                        "drawn-1",
                        "running",
                        "<a> & ü",
                        "succeeded",
                        "each (map)",
                        "1 succeeded, 1 failed",
                        "divide",
                        "1 succeeded, 1 failed",
                        "never",
                        "skipped",
                        "go (signal)",
                        "waiting",
                        "last",
                        "not started"),
                notes);
    }

    @Test
    void plainCodeIsDrawnAsAChainOfItsNames() {
        Workflow<Void, Integer> plain =
                Workflow.durable("plain", (w, _) -> w.task("a", () -> 1) + w.task("b", () -> 2) + w.task("a", () -> 3));
        workflows.start(plain, null).result();
        assertEquals("flowchart TD\n  n0[\"a\"]\n  n1[\"b\"]\n  n0 --> n1\n", runs("graph plain-1"));
        assertContains("Run plain-1 has no artifacts.", runs("artifacts plain-1"));
        assertContains("Run plain-1 has no artifacts.", runs("lineage plain-1"));
        assertRefused("keeps no notebook", () -> runs("artifacts plain-1 --save notebooks"));
    }

    @Test
    void aSharedInputAppearsOnceInTheLineage() {
        ArtifactStore store = ArtifactStore.folder(folder);
        Workflow<Void, Artifact<String>> diamond = Workflow.define("diamond", (w, _) -> {
            Out<Artifact<String>> raw = w.task("raw", () -> store.saveJson("raw", "r"));
            Out<Artifact<String>> clean =
                    w.task("clean", () -> store.saveJson("clean", raw.get().load() + "c"));
            Out<Artifact<String>> fit =
                    w.task("fit", () -> store.saveJson("fit", clean.get().load() + "f"));
            return w.task(
                    "report",
                    () -> store.saveJson(
                            "report", fit.get().load() + clean.get().load()));
        });
        workflows.start(diamond, null).result();

        assertEquals(
                List.of("report", "  fit", "    clean", "      raw", "  clean (inputs above)"),
                runs("lineage diamond-1")
                        .lines()
                        .map(line -> line.replaceFirst("  \\p{XDigit}{12} .*diamond-1 \\w+ ?", ""))
                        .toList());
        JsonNode ofFit = JsonMapper.shared().readTree(runs("lineage diamond-1 fit --json"));
        assertEquals(
                List.of("fit", "clean", "raw"),
                ofFit.valueStream().map(one -> one.get("name").asString()).toList());
        assertRefused("has no artifact 'model'", () -> runs("lineage diamond-1 model"));
    }
}
