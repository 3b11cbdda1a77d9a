package io.mobula.serve;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Factories that read files of the project themselves. */
@Timeout(120)
class FactoryFilesTest {
    private static final Path MODEL = Path.of("target", "factory-model.txt");
    private static final Path AUDIT = Path.of("target", "factory-audit.txt");

    static final class Model implements AutoCloseable {
        private final String text = Files.readString(MODEL);
        private final Writer audit = Files.newBufferedWriter(AUDIT, APPEND);

        Model() throws IOException {}

        String answer() throws IOException {
            audit.append(text).flush();
            return text;
        }

        @Override
        public void close() throws IOException {
            audit.close();
        }
    }

    private static Handle<Model> deploy(Serve serve, String text) throws IOException {
        Files.writeString(MODEL, text);
        Handle<Model> handle = serve.deployment("model", Model.class).deploy(Model::new);
        assertEquals(text, handle.call(Model::answer).get());
        return handle;
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aRollbackServesTheOldContentsOrFails() throws IOException {
        Files.createDirectories(AUDIT.resolveSibling(""));
        Files.writeString(AUDIT, "");
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded());
                Serve serve = Serve.on(mobula)) {
            deploy(serve, "first");
            deploy(serve, "second");
            Handle<Model> model = deploy(serve, "third");

            Files.writeString(MODEL, "second");
            serve.rollback("model");
            assertEquals("second", model.call(Model::answer).get());

            deploy(serve, "fourth");
            String refusal = assertThrows(ServeException.class, () -> serve.rollback("model"))
                    .getMessage();
            assertTrue(refusal.contains("The file " + MODEL + " is not the one"), refusal);
            assertEquals("fourth", model.call(Model::answer).get());
        }
    }

    @Test
    void aNewerFileInPlaceOfTheFirstIsAChangeButAFileOfOtherWorkIsNot() {
        Map<String, String> first = Map.of("models/v9/weights.bin", "a", "notes.txt", "b");

        assertEquals(
                Optional.of("models/v10/weights.bin"),
                FactoryFiles.firstChange(first, Map.of("models/v10/weights.bin", "c")));
        assertEquals(
                Optional.empty(), FactoryFiles.firstChange(first, Map.of("models/v9/weights.bin", "a", "x.txt", "c")));
    }
}
