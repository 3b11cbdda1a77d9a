package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.Fn;
import io.mobula.api.Mobula;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks of tables, sweeps, training and the key {@code python} that need neither a session nor Python. */
class MlLintTest extends FileTests {
    record Row(long id) {}

    record NeedsArgument(int factor) implements Fn<List<Row>, List<Row>> {
        @Override
        public List<Row> apply(List<Row> rows) {
            return rows;
        }
    }

    record MapsToTexts() implements Fn<List<Row>, List<String>> {
        @Override
        public List<String> apply(List<Row> rows) {
            return rows.stream().map(Row::toString).toList();
        }
    }

    @BeforeEach
    void writeCode() {
        write("model.py", "class Scorer: pass\ndef fit(): pass\n");
    }

    private static Mobula noSession() {
        throw new AssertionError("The command needs no session");
    }

    private Path file(String step) {
        return write(
                "w.yaml",
                "name: job\ninputs: {n: integer, url: url}\ncatalog: {store: store}\nsteps:\n  a: {produces: b, "
                        + step.replace("TEST", MlLintTest.class.getName()) + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
            table: {read: x, gpus: 1} → "gpus" needs a Python class
            table: {read: x, join: {asset: y, on: []}} → a join needs at least one column
            table: {read: x, where: [a]} → expected a single value
            table: {read: x, map: "model:Scorer"} → name the columns that it returns
            table: {read: x, map: "model:Scorer", columns: {id: BIGINT}, batch: 0} → "batch" must be at least 1
            table: {read: x, map: TEST.NeedsArgument} → have a constructor without parameters
            table: {read: x, map: TEST.MapsToTexts} → for two records
            sweep: "model:fit" → expected keys with values, as in {python: model:fit
            sweep: {python: "model:fat", space: {a: 1}, maximize: m} → model.py has no "fat"
            sweep: {python: "model:fit", space: {a: 1}, maximize: m, trials: many} → must be a number
            notebook: report.ipynb → Put it there, and check that it is not ignored
            """)
    void aWrongStepIsOneMistake(String step, String message) {
        String all = mistakes(file(step));
        assertContains(message, all);
        assertEquals(1, all.lines().count(), all);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
            sweep: {python: "model:fit", space: {a: 1}, maximize: m, seed: %s}
            sweep: {python: "model:fit", space: {a: 1}, maximize: m, repeats: %s}
            sweep: {python: "model:fit", space: {a: 1}, maximize: m, goal: %s}
            sweep: {python: "model:fit", space: {a: 1}, maximize: m, patience: %s}
            sweep: {python: "model:fit", space: {a: 1}, maximize: m, retry: %s}
            sweep: {python: "model:fit", space: {a: 1}, maximize: m, mlflow: "${{ input.url }}", experiment: e%s}
            train: {python: "model:fit", workers: 1, gpus: %s}
            train: {python: "model:fit", workers: 1, memory: %sGiB}
            train: {python: "model:fit", workers: {min: 2, max: %s}}
            train: {python: "model:fit", workers: {min: %s, max: "${{ input.n }}"}}
            train: {python: "model:fit", workers: {min: "${{ input.n }}", max: %s}}
            table: {read: x, join: [{asset: y, on: {id: key%s}, kind: inner}]}
            """)
    void aChangedSettingMakesANewVersion(String step) {
        var before = WorkflowFile.load(file(step.replace("%s", "2"))).fingerprint();
        assertEquals(
                List.of(),
                WorkflowFile.load(file(step.replace("%s", "2"))).fingerprint().changesFrom(before));
        assertEquals(
                1,
                WorkflowFile.load(file(step.replace("%s", "3")))
                        .fingerprint()
                        .changesFrom(before)
                        .size());
    }

    @Test
    void aTableNeedsACatalog() {
        assertContains(
                "a table step needs a \"catalog\"",
                mistakes(write("w.yaml", "{name: job, steps: {a: {table: {read: x}, produces: y}}}")));
    }

    @Test
    void theKeyPythonWithoutAStepForItIsAWarning() {
        String text = "{name: job, python: {preload: json}, steps: {a: {%s}}}";
        Printed unused = command(MlLintTest::noSession, "lint", write("w.yaml", text.formatted("value: 1")));
        assertEquals(0, unused.exitCode());
        assertContains("no step of this file runs Python", unused.err());
        Path used = write("w.yaml", text.formatted("python: 'model:fit'"));
        assertEquals("", command(MlLintTest::noSession, "lint", used).err());
    }

    @Test
    void aFunctionTakesNoEnvironment() {
        Path function = folder.resolve("model.py:fit");
        assertContains(
                "A Python function has no catalog",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> command(MlLintTest::noSession, "run", function, "--env", "test"))
                        .getMessage());
    }

    @Test
    void aCommandOffersTheProjectOnlyIfItsFilesAreTooLargeToSave() throws IOException {
        Path file = write("job.yaml", "{name: job, steps: {fit: {python: 'model:fit'}}}");
        assertEquals(List.of(), command(MlLintTest::noSession, "lint", file).offered());
        try (var data = new RandomAccessFile(folder.resolve("data").toFile(), "rw")) {
            data.setLength(65 << 20);
        }
        assertEquals(
                List.of(folder.toRealPath()),
                command(MlLintTest::noSession, "lint", file).offered());
    }
}
