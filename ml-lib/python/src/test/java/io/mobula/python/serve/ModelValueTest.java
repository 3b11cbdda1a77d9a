package io.mobula.python.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class ModelValueTest extends ServingFixture {
    @Test
    void plainDataKeepsTheTypesThatJsonLacks(@TempDir Path folder) throws IOException {
        ModelValue.write(List.of(new byte[] {'x'}, Double.NaN, Map.of(1, 2)), folder);
        Files.writeString(folder.resolve("own.py"), """
                class Model:
                    def __init__(self, model): self.model = model
                    def show(self, _): return [repr(self.model)]
                """);
        Path file = Files.writeString(folder.resolve("serve.yaml"), """
                python: {interpreter: python3}
                deployments:
                  plain: {python: "own:Model", model: ./%s, post: {/plain: show}}
                """.formatted(ModelValue.FILE));
        command("deploy", file);

        assertEquals("200 [\"[b'x', nan, {1: 2}]\"]", post("/plain", "0").join());
    }
}
