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
