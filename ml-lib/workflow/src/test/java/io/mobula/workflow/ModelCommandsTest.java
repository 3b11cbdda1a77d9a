package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.workflow.cli.ModelsCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ModelCommandsTest extends OneSession {
    private String models(int exitCode, Object... words) {
        return call(
                new ModelsCommand(),
                exitCode,
                Stream.of(words).map(Object::toString).toList());
    }

    private JsonNode json(Object... words) {
        return JsonMapper.shared().readTree(models(0, words));
    }

    @Test
    void anAliasMovesOnlyFromTheVersionThatTheCallerHasSeen(@TempDir Path folder) throws IOException {
        assertEquals("No model has a version yet.\n", models(0, "list"));
        Path files = Files.createDirectory(folder.resolve("model"));
        for (int number = 1; number <= 2; number++) {
            Files.writeString(files.resolve("weights"), "weights " + number);
            assertEquals(
                    number,
                    json("add", "churn", files, "--store", folder.resolve("store"), "--json")
                            .get("number")
                            .asInt());
        }
        assertRefused("is not a folder", () -> models(0, "add", "churn", files.resolve("weights")));

        models(0, "alias", "churn", "champion", 1, "--from", 0);
        assertContains("it has version 1", models(1, "alias", "churn", "champion", 2, "--from", 0));
        assertContains("it has version 1", models(1, "alias", "churn", "champion", 2, "--from", 2));
        assertEquals("churn|2|champion=1\n", models(0, "list"));

        models(0, "alias", "churn", "champion", "latest", "--from", 1);
        assertEquals(2, json("list", "--json").at("/0/aliases/champion").asInt());
        JsonNode shown = json("show", "churn@champion", "--json");
        assertEquals(1, shown.get("versions").size());
        assertEquals(
                List.of(2, 1),
                shown.at("/aliases/champion")
                        .valueStream()
                        .map(move -> move.get("number").asInt())
                        .toList());
    }
}
