package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a program that is run with {@code java File.java}, whose classes exist only in memory. */
@Timeout(180)
class SourceFileIT {
    private static final String PROGRAM = """
            import io.mobula.api.*;
            import io.mobula.serve.Serve;

            public class Doubling {
                record Value(int x) {}

                static class Model {
                    Value twice(Value value) { return new Value(2 * value.x()); }
                }

                public static void main(String[] arguments) {
                    for (var options : java.util.List.of(ConnectOptions.embedded(), ConnectOptions.strict())) {
                        try (Mobula mobula = Mobula.connect(options); Serve serve = Serve.on(mobula)) {
                            Value input = mobula.submit(() -> new Value(21)).get();
                            var model = serve.deployment("model", Model.class)
                                    .post("/twice", Value.class, Model::twice)
                                    .deploy(Model::new);
                            System.out.println(model.call(m -> m.twice(input)).get());
                        }
                    }
                }
            }
            """;

    @Test
    @Tag("slow")
    void aSourceFileServesInEmbeddedAndInStrictMode(@TempDir Path folder) throws Exception {
        Path source = Files.writeString(folder.resolve("Doubling.java"), PROGRAM);
        Path output = folder.resolve("output");
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        source.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            int code = program.waitFor();
            String printed = Files.readString(output);
            assertEquals(0, code, printed);
            assertEquals(2, printed.lines().filter("Value[x=42]"::equals).count(), printed);
        } finally {
            program.destroyForcibly();
        }
    }
}
