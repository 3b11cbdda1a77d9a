package io.mobula.python.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.python.Python;
import io.mobula.python.PythonException;
import io.mobula.python.PythonModel;
import io.mobula.run.mlflow.TestMlflow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class MlflowEntryTest extends ServingFixture {
    private static Path file(Path folder, String python, String name, TestMlflow server, String interpreter)
            throws IOException {
        return Files.writeString(folder.resolve("serve.yaml"), """
                python: {interpreter: "%s"}
                deployments:
                  %s: {python: "%s", model: "models:/%2$s@champion", mlflow: "%s", post: {/%2$s: predict}}
                """.formatted(interpreter, name, python, server.uri()));
    }

    /** Without any deployment, a deploy that fails would end the listener. */
    @BeforeAll
    void deployAnother(@TempDir Path empty) {
        var _ = Python.project(empty, "python3")
                .service("builtins:object")
                .deploy(serve.deployment("other", PythonModel.class));
    }

    @Test
    void aClassGetsTheFilesOfTheRegistryAndMlflowRefusesThoseWithoutItsFormat(@TempDir Path folder) throws IOException {
        String name = TestMlflow.unique("own");
        Files.writeString(folder.resolve("own.py"), """
                class Model:
                    def __init__(self, folder): self.factor = int(open(folder + "/factor").read())
                    def predict(self, number): return number * self.factor
                """);
        try (var server = new TestMlflow()) {
            server.addChampion(name, Map.of("factor", Files.writeString(folder.resolve("weights"), "3")));
            String printed = command("deploy", file(folder, "own:Model", name, server, "python3"));
            assertTrue(printed.contains("with model models:/" + name + "/1"), printed);
            assertEquals("200 6", post("/" + name, "2").join());

            Path ready = file(folder, "mlflow", name, server, "python3");
            var refusal = assertThrows(UncheckedIOException.class, () -> command("deploy", ready));
            assertTrue(String.valueOf(refusal.getMessage()).contains("no file MLmodel"), refusal::getMessage);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            model: digits@champion        | MLmodel                                  | needs a model such as models:/
            model: ./model, with: {a: 1}  | MLmodel                                  | takes no arguments
            model: ./model                | requirements.txt                         | It has no file MLmodel
            model: ./model                | MLmodel                                  | It has no requirements.txt
            model: ./model                | MLmodel requirements.txt python_env.yaml | found for Python 3.99 in
            """)
    void anEntryThatMlflowCannotServeIsRefusedWithTheReason(
            String keys, String files, String reason, @TempDir Path folder) throws IOException {
        Path model = Files.createDirectory(folder.resolve("model"));
        for (String name : files.split(" ", -1))
            Files.writeString(model.resolve(name), name.endsWith(".yaml") ? "python: 3.99.1\n" : "");
        Path file = Files.writeString(folder.resolve("serve.yaml"), "deployments: {a: {python: mlflow, " + keys + "}}");

        String outcome;
        try {
            outcome = command("deploy", file);
        } catch (UncheckedIOException | PythonException refusal) {
            outcome = String.valueOf(refusal.getMessage());
        }
        assertTrue(outcome.contains(reason), outcome);
        assertTrue(serve.status().deployments().stream()
                .noneMatch(one -> one.name().equals("a")));
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.python.models", matches = ".+")
    @EnabledIfSystemProperty(named = "tests.mlflow", matches = ".+")
    void aModelThatMlflowHasLoggedAnswersAsItsOwnServerWould(@TempDir Path folder) throws Exception {
        String name = TestMlflow.unique("tree");
        String interpreter = System.getProperty("tests.python.models");
        Files.writeString(folder.resolve("fit.py"), """
                import os
                os.environ["MLFLOW_DISABLE_TELEMETRY"] = "true"
                import mlflow, numpy, sklearn.tree

                def register(server, name):
                    mlflow.set_tracking_uri(server)
                    rows = numpy.array([[0.0], [1.0]])
                    tree = sklearn.tree.DecisionTreeClassifier().fit(rows, [3, 7])
                    mlflow.sklearn.log_model(
                        tree, name="tree", registered_model_name=name, signature=mlflow.models.infer_signature(rows),
                        serialization_format="cloudpickle", pip_requirements=["mlflow-skinny", "pandas", "scikit-learn"])
                    mlflow.MlflowClient().set_registered_model_alias(name, "champion", "1")
                """);
        try (var server = new TestMlflow()) {
            Python.project(folder, interpreter)
                    .function("fit:register")
                    .call(Void.class, server.uri().toString(), name);
            String printed = command("deploy", file(folder, "mlflow", name, server, interpreter));
            assertEquals(
                    "200 {\"predictions\": [7, 3]}",
                    post("/" + name, "{\"inputs\": [[0.9], [0.1]]}").join(),
                    printed);
            for (String wrong : new String[] {"{\"inputs\": [[1, 2]]}", "{\"rows\": 1}", "{"})
                assertEquals("400", post("/" + name, wrong).join().substring(0, 3), wrong);
        }
    }
}
