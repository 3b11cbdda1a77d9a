package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class KindExamplesTest extends FileTests {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "command",
                "shell",
                "script",
                "http",
                "python",
                "notebook",
                "sweep",
                "train",
                "table",
                "slack",
                "mail"
            })
    void theExampleThatEditorsOfferIsValid(String kind) {
        write("load.py", "");
        write("report.ipynb", "{\"nbformat\": 4, \"cells\": []}");
        JsonNode example = FileSchema.of(getClass().getClassLoader())
                .requiredAt("/definitions/step/properties/" + kind + "/examples/0");
        var workflow =
                load("{name: job, catalog: {store: store}, steps: {a: {produces: b, " + kind + ": " + example + "}}}");
        assertEquals(
                List.of("a"),
                workflow.graph().nodes().stream().map(node -> node.path()).toList());
    }

    @Test
    void theEarlierSpellingOfAKeyWorksAndIsNotOffered() {
        write("model.py", "def fit(worker): pass");
        String file = "{name: job, steps: {t: {train: {python: 'model:fit', workers: 1, %s}}}}";
        assertEquals(1, load(file.formatted("restarts: 1")).graph().nodes().size());
        assertContains("give either", mistakes(write("w.yaml", file.formatted("restarts: 1, retry: 1"))));
        String keys = mistakes(write("w.yaml", file.formatted("xyz: 1")));
        assertTrue(keys.contains("retry") && !keys.contains("restarts"), keys);
    }
}
