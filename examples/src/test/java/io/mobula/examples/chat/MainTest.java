package io.mobula.examples.chat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MainTest {
    @Test
    void theNewModelContinuesEachConversation(@TempDir Path folder) throws Exception {
        var bytes = new ByteArrayOutputStream();
        try (Mobula mobula = Mobula.connect(ConnectOptions.strict().withDirectory(folder));
                var out = new PrintStream(bytes, true, StandardCharsets.UTF_8)) {
            Main.run(mobula, out, () -> "Nothing is killed.");
        }
        List<String> lines = bytes.toString(StandardCharsets.UTF_8).lines().toList();
        assertEquals(
                List.of(
                        "  chat:   Model 2 answers turn 4, and remembers \"I am user-1\"",
                        "All 160 turns are saved, each once and in its order."),
                lines.subList(lines.size() - 2, lines.size()));
    }
}
