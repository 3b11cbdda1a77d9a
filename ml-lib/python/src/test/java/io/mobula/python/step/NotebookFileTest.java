package io.mobula.python.step;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.python.Notebook;
import io.mobula.python.Python;
import io.mobula.python.PythonProject;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mistakes that are found before a notebook runs. They need no papermill. */
class NotebookFileTest {
    private static String notebook(String source) {
        return "{\"cells\": [{\"source\": \"other = 1\"}, {\"metadata\": {\"tags\": [\"parameters\"]}, \"source\": "
                + source + "}]}";
    }

    private static void assertFails(Class<? extends Exception> type, String part, Executable work) {
        String message = String.valueOf(assertThrows(type, work).getMessage());
        assertTrue(message.contains(part), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ["day: str = ''\\n", "rows = 1"]  | dya   | The parameters are day, rows
            "day, rows = 1, 2  # limit"       | limit | Give it a default
            "day = rows = 1"                  | other | has no parameter "other"
            """)
    void onlyTheCodeOfTheTaggedCellDeclaresParameters(String source, String unknown, String advice) {
        NotebookFile file = NotebookFile.read("a.ipynb", notebook(source).getBytes(UTF_8));
        List.of("day", "rows").forEach(file::checkParameter);
        assertFails(IllegalArgumentException.class, advice, () -> file.checkParameter(unknown));
    }

    @Test
    void aNotebookAndItsOutputsLieWithinTheProject(@TempDir Path folder) {
        PythonProject project = Python.project(folder, "python3");
        for (String path : List.of("/a.ipynb", "lib/../../a.ipynb", "a.py"))
            assertFails(IllegalArgumentException.class, "not a notebook within", () -> project.notebook(path));
        Notebook notebook = project.notebook("./lib/../a.ipynb");
        assertThrows(IllegalArgumentException.class, () -> notebook.output("../a.csv"));
        assertEquals(
                "notebook a.ipynb",
                notebook.output("a.csv").parameter("key", "secret").toString());
    }

    @Test
    void aStepFailsWithTheReasonWhyItsNotebookCannotRun(@TempDir Path folder, @TempDir Path home) throws IOException {
        Files.writeString(folder.resolve("old.ipynb"), "{\"worksheets\": []}");
        Files.writeString(folder.resolve("good.ipynb"), notebook("\"day = 1\""));
        Path missing = Files.createDirectory(home.resolve("modules")).resolve("papermill.py");
        Files.writeString(missing, "raise ModuleNotFoundError('no papermill')");
        PythonProject project = Python.project(folder, "python3");
        Map<Notebook, String> reasons = Map.of(
                project.notebook("none.ipynb"), "has no file none.ipynb",
                project.notebook("old.ipynb"), "is not a notebook of format 4",
                project.notebook("good.ipynb").parameter("dya", 2), "has no parameter \"dya\"",
                project.notebook("good.ipynb")
                                .environment("PYTHONPATH", missing.getParent().toString()),
                        "Add papermill and ipykernel");

        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home.resolve("mobula")))) {
            reasons.forEach((notebook, reason) -> {
                Workflow<String, String> workflow = Workflow.durable(
                        "report",
                        String.class,
                        (w, _) -> w.task("run")
                                .retry(Retry.times(0))
                                .run(notebook)
                                .toString());
                assertFails(
                        WorkflowException.class, reason, Workflows.on(mobula).start(workflow, "")::result);
            });
        }
    }
}
