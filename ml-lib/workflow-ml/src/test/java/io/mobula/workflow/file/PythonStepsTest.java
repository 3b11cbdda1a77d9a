package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.python.Python;
import io.mobula.python.PythonProject;
import io.mobula.run.RunClient;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.Asset;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Refresh;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.artifact.ArtifactLineage;
import io.mobula.workflow.artifact.KeptArtifacts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The steps {@code python} and {@code notebook}. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PythonStepsTest extends FileTests {
    private static final String MODELS = "tests.python.models";
    private static final String NOTEBOOK = """
            {"nbformat": 4, "nbformat_minor": 4,
             "metadata": {"kernelspec": {"name": "my-laptop", "display_name": "Mine", "language": "python"}},
             "cells": [
              {"cell_type": "markdown", "metadata": {}, "source": "# Shares"},
              {"cell_type": "code", "metadata": {"tags": ["parameters"]}, "execution_count": null, "outputs": [],
               "source": ["people = 1\\n", "cake = 6"]},
              {"cell_type": "code", "metadata": {}, "execution_count": null, "outputs": [],
               "source": "import os\\nif people < 0: os._exit(1)\\nopen('share', 'w').write(str(cake // people))\\nprint(os.environ['WHO'])"}]}
            """;

    private Mobula mobula;

    @BeforeAll
    void connect(@TempDir Path home) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home));
    }

    @AfterAll
    void close() {
        mobula.close();
    }

    private Printed run(String file, String... more) {
        Path path = write("w.yaml", file);
        return more.length == 0 ? command(() -> mobula, "run", path) : command(() -> mobula, "run", path, more[0]);
    }

    @Test
    void argumentsAndMappingsKeepTheirOrderAlsoInTheCache() {
        write("ml.py", "def show(**given): return ''.join(filter(str.isalpha, repr(given)))");
        String file = """
                name: order
                steps:
                  show: {python: "ml:show", cache: {for: 1d}, with: {z: [{%s}], a: 1}}
                result: ${{ steps.show }}
                """;
        assertEquals("zyba", run(file.formatted("y: 1, b: 2")).out().strip());
        assertEquals("zbya", run(file.formatted("b: 2, y: 1")).out().strip());
        String refusal = run(file.formatted("1: 5")).err();
        assertTrue(refusal.contains("Python would get the key 1 as a text"), refusal);
    }

    @Test
    void passesValuesObjectsVariablesAndSecrets() {
        mobula.secrets().set("shop", "hunter-22");
        write("data.txt", "beside");
        write("ml.py", """
                import os
                from fractions import Fraction

                def fit(rate, sizes, text):
                    open("written", "w").close()
                    seen = [rate, sizes, text, os.environ["MODE"], len(os.environ["TOKEN"]), open("data.txt").read()]
                    return {"model": Fraction(1, 3), "rows": 7, "seen": repr(seen)}

                async def score(model, rows):
                    return [str(model * rows), os.path.exists("written"), "TOKEN" in os.environ]
                """);
        Printed printed = run("""
                name: values
                steps:
                  text: {command: [echo, hi]}
                  fit:
                    python: ml:fit
                    with: {rate: 0.1, sizes: [1, 2.0, null], text: "${{ steps.text }}"}
                    env: {MODE: fast}
                    secrets: {TOKEN: shop}
                  score:
                    python: ml:score
                    with: {model: "${{ steps.fit.model }}", rows: "${{ steps.fit.rows }}"}
                result: ["${{ steps.fit.seen }}", "${{ steps.score }}"]
                """);
        assertEquals(
                "[\"[0.1, [1, 2.0, None], 'hi', 'fast', 9, 'beside']\",[\"7/3\",false,false]]",
                printed.out().strip(),
                printed.err());
        assertFalse(Files.exists(folder.resolve("written")));
    }

    @Test
    void negativeZeroKeepsItsSign() {
        write("ml.py", """
                import mobula

                def show(values):
                    return repr(values)

                @mobula.workflow
                def flow(w, x: float, more: list):
                    return repr([x, more])
                """);
        String input = "{\"x\": -0.0, \"more\": [-0e0, 0.0, -0.5, -0]}";
        Printed ofFile = run("""
                name: zero
                inputs: {x: {type: number}, more: {type: list}}
                steps:
                  show:
                    python: ml:show
                    with:
                      values: ["${{ input.x }}", "${{ input.more }}", "x=${{ input.x }}", "${{ input.x == 0 }}", -0.0]
                """, input);
        assertEquals(
                "[-0.0, [-0.0, 0.0, -0.5, 0], 'x=-0.0', True, -0.0]",
                ofFile.out().strip(),
                ofFile.err());

        Printed ofFunction = command(() -> mobula, "run", folder.resolve("ml.py:flow"), input);
        assertEquals("[-0.0, [-0.0, 0.0, -0.5, 0]]", ofFunction.out().strip(), ofFunction.err());
    }

    @Test
    void aFunctionTakesNoneAndLargeIntegersButNoPickleFromJson() {
        write("ml.py", """
                import mobula

                @mobula.workflow
                def flow(w, seed: int | None, depths: list, count: int):
                    return repr([seed, depths, count])
                """);
        Path flow = folder.resolve("ml.py:flow");
        String input = "{\"seed\": null, \"depths\": [2, null], \"count\": 18446744073709551616}";
        Printed printed = command(() -> mobula, "run", flow, input);
        assertEquals("[None, [2, None], 18446744073709551616]", printed.out().strip(), printed.err());

        String wrong = refusal(flow, "{\"depths\": 1, \"count\": null}");
        for (String part : List.of("\"seed\" is missing", "\"depths\" must be a list", "\"count\" is missing"))
            assertContains(part, wrong);
        String listed = "{\".pickles\": [{\"input\": \"seed\", \"type\": \"tuple\"}]}";
        assertContains(".pickles", refusal(flow, listed));
    }

    @Test
    void applyRegistersAFunction() {
        write("ml.py", """
                import mobula

                @mobula.workflow
                def single(w):
                    return 1
                """);
        var text = new StringWriter();
        var out = new PrintWriter(text);
        var terminal = new FolderTests.Terminal(out, out, mobula, _ -> {});
        List<String> function = List.of(folder.resolve("ml.py:single").toString());

        assertEquals(0, new FolderCommand.Apply().run(function, terminal), text::toString);
        assertEquals(0, new FolderCommand.Plan().run(function, terminal), text::toString);
        assertContains("+ workflow single", text.toString());
        assertContains("No changes: 1 up to date.", text.toString());
    }

    private String refusal(Path flow, String input) {
        return assertThrows(IllegalArgumentException.class, () -> command(() -> mobula, "run", flow, input))
                .getMessage();
    }

    @Test
    void anObjectIsNoTextAndAnErrorComesFirst() {
        write("ml.py", "def pair():\n    return {1, 2}\ndef fail():\n    return {}['age']\n");
        Printed printed = run("""
                name: wrong
                defaults: {retry: 0}
                steps:
                  pair: {python: "ml:pair"}
                  show: {command: [echo, "${{ steps.pair }}"]}
                  fail: {python: "ml:fail"}
                """);
        assertContains("A Python object of the type set can only be passed to a step \"python\"", printed.err());
        assertContains("fail failed: KeyError: 'age'", printed.err());
        assertFalse(printed.err().contains("\\nTraceback"), printed.err());
    }

    @Test
    void theCacheFollowsTheCodeButNotTheWorkflowFile() {
        String file = "name: cached\nsteps: {one: {python: 'ml:one', cache: 1d}}\n";
        write("ml.py", "import helper\ndef one():\n    return helper.VALUE\n");
        write(
                "helper.py",
                "VALUE = 1\n" + "# " + new Random(1).ints(2_000).boxed().toList());
        assertEquals("1", run(file).out().strip());
        assertContains("one cached", run(file + "# a comment\n").err());
        write("helper.py", "VALUE = 2");
        assertContains("the file helper.py has changed", run(file, "--dry-run").out());
        Printed edited = run(file);
        assertEquals("2", edited.out().strip());
        assertContains("the file helper.py has changed", edited.err());
    }

    @Test
    void theCacheFollowsTheFilesThatPythonOpensAndLists(@TempDir Path data) throws IOException {
        String file = "name: opens\nsteps: {one: {python: 'ml:one', cache: 1d}}\n";
        Files.createDirectory(folder.resolve("rules"));
        write("rules/__init__.py", "");
        write("ml.py", """
                import pkgutil, rules
                def one():
                    folder = '%s'.replace('@', chr(47)) + chr(47)
                    open(folder + 'out', 'w').close()
                    return open(folder + 'rate').read() + str(len(list(pkgutil.iter_modules(rules.__path__))))
                """.formatted(data.toString().replace('/', '@')));
        Files.writeString(data.resolve("rate"), "a");
        assertContains("a0", run(file).out());
        write("notes.txt", "");
        assertContains("one cached", run(file).err());
        Files.writeString(data.resolve("rate"), "b");
        assertContains("b0", run(file).out());
        write("rules/new.py", "");
        assertContains("b1", run(file).out());
        Files.delete(data.resolve("out"));
        assertContains("out is gone", run(file).err());
    }

    @Test
    void theCacheFollowsTheCodeOfAnEarlierStep(@TempDir Path data) {
        String file = """
                name: staged
                steps:
                  stage: {python: 'ml:stage', with: {path: '%1$s'}}
                  count: {shell: 'cat %1$s', after: stage, cache: 1d}
                """.formatted(data.resolve("staged"));
        for (String count : List.of("100", "120")) {
            write("ml.py", "import pathlib\ndef stage(path): pathlib.Path(path).write_text('" + count + "')");
            assertContains(count, run(file).out());
            assertContains("count cached", run(file).err());
        }
    }

    @Test
    void aRegisteredWorkflowMakesPartitionsWithoutItsFolder() throws Exception {
        Path log = Files.createDirectories(folder.resolve(".mobula")).resolve("log");
        write("ml.py", """
                import os
                def note(day, log):
                    open(log, "a").write(f"{day} {os.environ['MOBULA_PARTITION']}\\n")
                """);
        Path file = write("w.yaml", """
                name: days
                steps:
                  note:
                    python: ml:note
                    with: {day: "${{ partition }}", log: "%s"}
                    produces: {asset: notes, partitions: {days: 2025-03-29}}
                """.formatted(log));
        assertEquals(0, command(() -> mobula, "apply", file).exitCode());
        assertContains("No changes", command(() -> mobula, "plan", file).out());
        write("ml.py", "def note(): pass");
        assertContains("~ note", command(() -> mobula, "plan", file).out());

        var _ = Assets.on(mobula).refresh(Refresh.of("notes").partitions("2025-03-30"));
        assertEquals(List.of("2025-03-30 2025-03-30"), Files.readAllLines(log));
    }

    @Test
    void aStepForEachFileHasInAndOut() throws IOException {
        write("ml.py", """
                import os, pathlib
                def shout():
                    name = os.environ["MOBULA_PARTITION"]
                    pathlib.Path("out", name).write_text(pathlib.Path("in", name).read_text().upper())
                """);
        Files.writeString(Files.createDirectory(folder.resolve("out")).resolve("old.txt"), "of the project");
        var store = ArtifactStore.folder(folder.resolve(".mobula/store"));
        var _ = Assets.on(mobula)
                .folder(Asset.named("texts"), store)
                .commit("first", change -> change.put("a.txt", new byte[] {'h', 'i'}));
        Printed printed = run("""
                name: each
                steps:
                  shout: {python: "ml:shout", produces: {asset: loud, partitions: {files: texts}}}
                """);
        assertEquals(0, printed.exitCode(), printed.err());
        Path copy = folder.resolve("copy");
        Assets.on(mobula).folder("loud").orElseThrow().snapshot().copyTo(copy);
        assertEquals("HI", Files.readString(copy.resolve("a.txt")));
        assertFalse(Files.exists(copy.resolve("old.txt")));
    }

    @Test
    void theProjectIsPartOfTheCodeOfAnAsset() {
        write("ml.py", "def make():\n    return 1\n");
        String first = codeOfAsset();
        assertEquals(first, codeOfAsset());
        write("ml.py", "def make():\n    return 1 + 0\n");
        assertNotEquals(first, codeOfAsset());
    }

    private String codeOfAsset() {
        PythonProject code = Python.project(folder);
        Workflow<Void, Long> workflow = Workflow.define(
                "made",
                (w, _) -> w.task("make")
                        .produces("one")
                        .run(code.function("ml:make").task(Long.class)));
        assertEquals(1, Workflows.on(mobula).start(workflow, null).result());
        return Assets.on(mobula)
                .find("one")
                .orElseThrow()
                .latest()
                .producer()
                .orElseThrow()
                .code();
    }

    @Test
    void lintFindsMistakesWithoutRunningCode() {
        write("ml.py", "def train(): pass\n");
        write("n.ipynb", NOTEBOOK);
        write("text.ipynb", "print(1)");
        String mistakes = mistakes(write("w.yaml", """
                name: mistakes
                steps:
                  a: {python: ml.py}
                  b: {python: "ml:trian"}
                  c: {python: "ml:train", with: {learning-rate: 1}, outputs: [x]}
                  d: {notebook: m.ipynb}
                  e: {notebook: n.ipynb, with: {peeple: 2}}
                  f: {notebook: text.ipynb}
                  g: {notebook: ../n.ipynb}
                """));
        for (String part : List.of(
                "w.yaml:3:15: expected a module and a name",
                "ml.py has no \"trian\". Did you mean \"train\"?",
                "\"learning-rate\" cannot be a name in Python",
                "\"outputs\" belongs to",
                "has no file \"m.ipynb\"",
                "n.ipynb has no parameter \"peeple\". Did you mean \"people\"?",
                "text.ipynb is not a notebook",
                "is not a notebook within the project")) assertContains(part, mistakes);

        String missing = mistakes(write("w.yaml", """
                name: missing
                python: {project: none}
                steps: {a: {python: "ml:train"}, b: {python: "ml:train"}}
                """));
        assertEquals(
                1,
                missing.lines()
                        .filter(line -> line.contains("it does not exist"))
                        .count(),
                missing);
    }

    @Test
    @EnabledIfSystemProperty(named = MODELS, matches = ".+")
    void aNotebookIsKeptAfterSuccessAndAfterFailure() throws IOException {
        write("n.ipynb", NOTEBOOK);
        String file = """
                name: cake
                python: {interpreter: "%s"}
                inputs: {people: integer}
                steps:
                  cut: {notebook: n.ipynb, with: {people: "${{ input.people }}"}, env: {WHO: me}, outputs: [share], retry: 0}
                result: ${{ steps.cut }} ${{ steps.cut.files.share }}
                """.formatted(System.getProperty(MODELS));
        Printed good = run(file, "{\"people\": 2}");
        assertEquals("me 3", good.out().strip(), good.err());
        assertContains("people = 2", executed("cake-1"));

        assertContains(
                "ZeroDivisionError: integer division or modulo by zero (in cell 3 of n.ipynb)",
                run(file, "{\"people\": 0}").err());
        assertContains("\"ename\": \"ZeroDivisionError\"", executed("cake-2"));

        assertContains(
                "Kernel died (in cell 3 of n.ipynb)",
                run(file, "{\"people\": -1}").err());
    }

    private String executed(String run) throws IOException {
        var client = RunClient.of(mobula);
        var out = new ByteArrayOutputStream();
        var artifact = new ArtifactLineage(client.store()).artifacts(run).getFirst();
        KeptArtifacts.write(client, artifact, out);
        return out.toString(StandardCharsets.UTF_8);
    }
}
