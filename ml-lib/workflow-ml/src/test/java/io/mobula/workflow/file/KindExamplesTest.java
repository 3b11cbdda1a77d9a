package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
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
}
