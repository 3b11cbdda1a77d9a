package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.mobula.api.Action;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Fn;
import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.run.RunClient;
import io.mobula.workflow.file.WorkflowFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Release {@code f9ca2fbd} has recorded how it identifies a file with every kind of task. If the fingerprint differs,
 * {@code apply} makes a new version of an unchanged file. If the identity of a step differs, its stored runs stop.
 */
class EveryKindTest {
    private static final Path FOLDER = Path.of("src/test/stored/every-kind");

    record Greeting(String name) implements Task<String> {
        @Override
        public String call() {
            return name;
        }
    }

    record Nothing() implements Action {
        @Override
        public void run() {}
    }

    record Row(long id) {}

    record Rows() implements Fn<List<Row>, List<Row>> {
        @Override
        public List<Row> apply(List<Row> rows) {
            return rows;
        }
    }

    @Test
    void theFileAndItsStepsKeepTheirIdentities(@TempDir Path home) throws IOException, InterruptedException {
        var workflow = WorkflowFile.load(FOLDER.resolve("every-kind.yaml"));
        // The line of the catalog is a pattern, because its hash covers the path of this folder.
        assertLinesMatch(
                Files.readAllLines(FOLDER.resolve("fingerprint.txt")),
                workflow.fingerprint().stored().facts().stream()
                        .map(fact -> String.join(
                                "\t", fact.step(), fact.name(), fact.isCode() ? "code" : "graph", fact.text()))
                        .toList());

        List<String> recorded = Files.readAllLines(FOLDER.resolve("steps.txt"));
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home))) {
            Run<Object> run = Workflows.on(mobula).start(workflow, Map.of());
            Trace.until(() -> identities(mobula, run).size() >= recorded.size());
            assertLinesMatch(recorded, identities(mobula, run));
            run.kill();
        }
    }

    /** The facts that a replay compares, for each task that has begun. */
    private static List<String> identities(Mobula mobula, Run<?> run) {
        return RunClient.of(mobula).store().stepsInOrder(run.id()).stream()
                .filter(step -> step.path().matches("[a-z-]+"))
                .flatMap(step -> step.began().step().arguments().stream()
                        .map(digests -> step.path() + " " + step.began().step().codeHash() + " " + digests.recipe()
                                + " " + digests.order() + " " + digests.values()))
                .sorted()
                .toList();
    }
}
