package io.mobula.bytecode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Task;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.FileUse;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Scanner;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The bodies are only read, and never run. */
class FileUseTest {
    private static final Path FOLDER = Path.of("/data");
    private static final Path TRAIN = FOLDER.resolve("train.csv");

    private static FileUse use(Task<?> body) {
        return FileUse.of(Body.of(body), Set.of());
    }

    private static void assertReads(Task<?> body, String... paths) {
        assertEquals(new FileUse(Set.of(paths), Set.of()), use(body));
    }

    @Test
    void computesPathsFromConstants() {
        assertReads(() -> Files.readString(Path.of("data")), "data");
        assertReads(() -> Files.readString(Path.of("a", "b", "c.csv"), UTF_8), "a/b/c.csv");
        assertReads(() -> new File("images").listFiles(File::isFile), "images");
        assertReads(() -> Files.readAllLines(TRAIN), "/data/train.csv");
        assertReads(() -> new FileInputStream(new File(FOLDER.toFile(), "x")), "/data/x");
        assertReads(() -> new FileInputStream(FOLDER + "/y"), "/data/y");
        assertReads(() -> new FileInputStream(System.nanoTime() > 0 ? "small" : "large"), "small", "large");
        assertReads(() -> new FileInputStream(System.getProperty("no.such.property", "usual")), "usual");
    }

    record Source(String name) {
        String load(long attempts, Path folder) throws Exception {
            if (attempts > 1) return load(attempts - 1, folder);
            Path file = folder.resolve(name());
            Task<String> later = () -> Files.readString(file);
            return later.call();
        }
    }

    @Test
    void followsVariablesFieldsParametersAndResults() {
        assertReads(() -> new Source("test.csv").load(3, FOLDER), "/data/test.csv");
    }

    record Input(String from) {}

    record Output(String to) {}

    private static Path inFolder(String name) {
        return FOLDER.resolve(name);
    }

    @Test
    void aWrittenPathDoesNotHideOneThatIsBuiltInTheSameWay() {
        assertEquals(
                new FileUse(Set.of("/data/in"), Set.of("/data/out")),
                use(() -> Files.copy(inFolder("in"), inFolder("out"))));
        assertEquals(
                new FileUse(Set.of("in"), Set.of("out")),
                use(() -> Files.copy(Path.of(new Input("in").from()), Path.of(new Output("out").to()))));
    }

    static class Base {
        final String file;

        Base(String file) {
            this.file = file;
        }
    }

    static final class Derived extends Base {
        Derived() {
            super("inherited");
        }
    }

    @Test
    void followsInheritedFields() {
        assertReads(() -> new FileInputStream(new Derived().file), "inherited");
    }

    @Test
    void leavesOutTextsThatAreTooLongForAPath() {
        assertReads(() -> {
            String text = "0123456789";
            text = text + text + text + text + text + text + text + text;
            text = text + text + text + text + text + text + text + text;
            text = text + text + text + text + text + text + text + text;
            return new FileInputStream(text);
        });
    }

    interface Loader {
        String load() throws IOException;
    }

    record FromDisk() implements Loader {
        @Override
        public String load() throws IOException {
            return Files.readString(TRAIN);
        }
    }

    @Test
    void followsTheMethodsOfCapturedObjects() {
        Loader loader = new FromDisk();
        Task<String> body = () -> loader.load();
        assertEquals(
                Set.of("/data/train.csv"),
                FileUse.of(Body.of(body), Set.of(FromDisk.class)).read());
    }

    @Test
    void leavesOutPathsThatAreUnknownOrNotOpened() {
        assertReads(() -> Files.readString(FOLDER.resolve("part-" + System.nanoTime())));
        assertReads(() -> new Scanner("text"));
        assertReads(() -> "see " + TRAIN);
    }

    @Test
    void tellsWritingFromReading() {
        assertEquals(
                new FileUse(Set.of("/data/train.csv"), Set.of("copy")), use(() -> Files.copy(TRAIN, Path.of("copy"))));
        var log = new FileUse(Set.of(), Set.of("log"));
        assertEquals(log, use(() -> Files.writeString(Path.of("log"), System.nanoTime() > 0 ? "a" : "b")));
        assertEquals(log, use(() -> new FileWriter("log", UTF_8, true)));
    }
}
