package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TrainStepTest extends FileTests {
    private static final String MODEL = """
            import os, sys, mobula

            def train(worker, rounds):
                seen = worker.checkpoint or ()
                for step in range(worker.iteration, rounds):
                    seen += (step,)
                    worker.report(total=sum(seen), checkpoint=seen)
                if os.environ["TORCHELASTIC_RESTART_COUNT"] == "0":
                    raise OSError("after the last checkpoint")
                return worker.size

            def show(weights):
                return repr(weights)

            if __name__ == "__main__":
                mobula.current_worker().report(words="|".join(sys.argv[1:]))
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

    @Test
    void laterStepsGetTheMetricsAndTheCheckpointAlsoAfterARestart() {
        write("model.py", MODEL);
        Printed printed = command(() -> mobula, "run", write("w.yaml", """
                name: training
                inputs: {ranks: {type: integer, default: 2}}
                defaults: {gpus: 64}
                steps:
                  fit:
                    train: {python: "model:train", with: {rounds: 3}, workers: "${{ input.ranks }}", cpus: 0.1}
                  script:
                    train: {script: [model.py, a b, "${{ steps.fit.metrics.total }}"], workers: 1, cpus: 0.1}
                  show:
                    python: model:show
                    with: {weights: "${{ steps.fit.checkpoint }}"}
                    gpus: 0
                result: ${{ steps.show }} ${{ steps.script.metrics.words }} ${{ steps.fit.value }} ${{ steps.fit.steps }} ${{ steps.fit.restarts }}
                """));
        assertEquals(0, printed.exitCode(), printed.err());
        assertContains("(0, 1, 2) a b|3 2 3 1", printed.out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            train: {workers: 2}                                         | Give "python: module:function" or "script: train.py"
            train: {python: "model:trian", workers: 2}                  | model.py has no "trian"
            train: {python: "model:train"}                              | workers
            train: {python: "model:train", workers: 0}                  | at least 1 worker
            train: {python: "model:train", workers: {min: 3, max: 2}}   | less than "min"
            train: {python: "model:train", workers: 2, gpus: 0.5}       | cannot share a GPU
            train: {python: "model:train", workers: 2, cpus: 2, resources: {cpu: 1}} | "cpu" has two amounts
            train: {python: "model:train", workers: 2}, gpus: 1         | Indent it below "train"
            train: {script: [], workers: 2}                             | needs the name of a script
            train: {script: other.py, workers: 2}                       | has no file "other.py"
            train: {script: "model.py --fast", workers: 2}              | Write arguments as a list
            train: {script: model.py, with: {a: 1}, workers: 2}         | in a list after its name
            """)
    void mistakesAreFoundWithoutARun(String step, String message) {
        write("model.py", MODEL);
        assertContains(message, mistakes(write("w.yaml", "name: w\nsteps:\n  fit: {" + step + "}\n")));
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.python.models", matches = ".+")
    void theExampleLearnsToLabelReviews() throws IOException {
        Path example = Path.of("../../examples/python/fine-tune");
        for (String name : List.of("reviews.py", "reviews.csv"))
            Files.copy(example.resolve(name), folder.resolve(name));
        String file = Files.readString(example.resolve("fine-tune.yaml"))
                .replace("python: {", "python: {interpreter: '" + System.getProperty("tests.python.models") + "', ");
        var result =
                (Map<?, ?>) Workflows.on(mobula).start(load(file), Map.of()).result();
        assertTrue(((Number) Objects.requireNonNull(result.get("accuracy"))).doubleValue() >= 0.75, result::toString);
        assertEquals(
                Map.of("A wonderful little radio", "praise", "The handle broke on the first day", "complaint"),
                result.get("labels"));
    }
}
