package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.python.Python;
import io.mobula.python.PythonProject;
import io.mobula.workflow.Run;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class FlowEntriesTest {
    private static final String CODE = """
            import http.client, fractions, mobula

            def fit(config, words):
                return {"size": sum(config["layers"]), "checkpoint": fractions.Fraction(sum(config["layers"]), len(words))}

            def loop(worker, start):
                worker.report(loss=0.5, checkpoint=2 * start)

            class Model:
                def __init__(self, model, unit):
                    self.text = f"{model} {unit}"

                def show(self):
                    return self.text

            def fetch(url):
                connection = http.client.HTTPConnection(url.removeprefix("http://"))
                connection.request("GET", "/show")
                return connection.getresponse().read().decode().strip('"')

            @mobula.workflow
            def release(w):
                space, words = {"layers": {"choice": [(1, 1), (2, 2)]}}, {"a", "b", "${{ c }}"}
                best = w.start.sweep("search", fit, space=space, search="grid", maximize="size", with_={"words": words}).result()
                model = w.train("refit", loop, workers=1, with_={"start": best["checkpoint"]})["checkpoint"]
                served = w.deploy("shop", Model, model=model, with_={"unit": "kg"}, get={"/show": "show"}, listen={"port": 0})
                return [repr(best["config"]), w.options(cpus=0).task("fetch", fetch, served["url"]), served["version"]]

            @mobula.workflow
            def wrong(w, step):
                eval(step)
            """;

    private static Mobula mobula;
    private static PythonProject project;

    @BeforeAll
    static void connect(@TempDir Path home, @TempDir Path folder) throws IOException {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home));
        Files.writeString(folder.resolve("flows.py"), CODE);
        project = Python.project(folder, "python3");
    }

    @AfterAll
    static void close() {
        mobula.close();
    }

    @Test
    void theBestModelOfASweepIsTrainedAndServedAndARetryRepeatsNoneOfThat() {
        Run<Object> run = Workflows.on(mobula).start(project.workflow("flows:release"), Map.of());
        List<Object> expected = List.of("{'layers': (2, 2)}", "8/3 kg", 1L);
        assertEquals(expected, run.result());
        run.retryFrom("fetch");
        assertEquals(expected, run.result());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            w.sweep("a", fit, space={"x": 1}, maximize="y", trails=3) | At trails=3
            w.train("a", loop)                                        | is missing
            w.deploy("a", Model, replicas="many")                     | At replicas="many"
            """)
    void aWrongKeywordIsQuoted(String step, String part) {
        Run<Object> run = Workflows.on(mobula).start(project.workflow("flows:wrong"), Map.of("step", step));
        String message = assertThrows(WorkflowException.class, run::result).getMessage();
        assertTrue(message.contains(part), message);
    }
}
