package io.mobula.workflow.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.Command;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.expression.Data;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The large sizes of {@link ValuesSearchTest}, in a JVM with a small heap and the locale C. */
@Tag("pipeline")
class LargeValuesProcessIT extends FileTests {
    private static final String SECRET = "canary-5432";
    private static final String TEXT = "Zürich 😀 'x'";

    @Test
    void moreThanTheHeapPassesThroughOutputFilesAndHttp() throws Exception {
        pass(80);
    }

    @Test
    @Tag("drill")
    @Timeout(600)
    @Tag("slow")
    void aGibibytePassesThroughOutputFilesAndHttp() throws Exception {
        pass(1_024);
    }

    private void pass(int sizeMib) throws IOException, InterruptedException {
        var random = new Random(sizeMib);
        byte[] piece = new byte[1 << 20];
        try (OutputStream source = Files.newOutputStream(folder.resolve("source"))) {
            for (int i = 0; i < sizeMib; i++) {
                random.nextBytes(piece);
                source.write(piece);
            }
            source.write(SECRET.getBytes(UTF_8));
        }
        var builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        getClass().getName(),
                        folder.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(folder.resolve("log").toFile());
        builder.environment().put("LC_ALL", "C");
        Process program = builder.start();
        try {
            assertEquals(0, program.waitFor(), Files.readString(folder.resolve("log")));
        } finally {
            program.destroyForcibly();
        }
        assertEquals(-1, Files.mismatch(folder.resolve("source"), folder.resolve("result")));
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")));
                var server = new EchoServer(folder)) {
            mobula.secrets().set("port", SECRET);
            String first = "name: large\ndefaults: {retry: 0}\nsteps:\n  s0: {command: [cat, '"
                    + folder.resolve("source") + "'], secrets: {A: port}}\n";
            List<ValuesSearchTest.Way> ways = ValuesSearchTest.WAYS_OF_BYTES.subList(1, 3);
            Object result = run(mobula, folder, first + ValuesSearchTest.chain("steps.s0", ways, server));
            Data.content(result).orElseThrow().copyTo(folder.resolve("result"));

            String asText = "name: text\ndefaults: {retry: 0}\nsteps:\n  list: {command: [seq, 4000000]}\n"
                    + "  count: {value: '${{ length(steps.list.lines) }}'}";
            assertContains(
                    "too large for a text",
                    assertThrows(WorkflowException.class, () -> run(mobula, folder, asText))
                            .getMessage());

            Command echo = Command.of("sh", "-c", "printf %s \"$0$V\"", TEXT).environment("V", TEXT);
            assertEquals(TEXT + TEXT, echo.call().text());
        }
    }

    private static Object run(Mobula mobula, Path folder, String file) throws IOException {
        return Workflows.on(mobula)
                .start(WorkflowFile.load(Files.writeString(folder.resolve("w.yaml"), file)), Map.of())
                .result();
    }
}
