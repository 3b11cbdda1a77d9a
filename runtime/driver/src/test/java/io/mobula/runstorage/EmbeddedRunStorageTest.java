package io.mobula.runstorage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.api.spi.system.OutputTap;
import io.mobula.code.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedRunStorageTest {
    private static final ClassLoader CLASSES = EmbeddedRunStorageTest.class.getClassLoader();

    @TempDir
    Path folder;

    /** Prints its name and stays open until it is killed or its input ends. */
    static final class OtherProgram {
        private OtherProgram() {}

        public static void main(String[] arguments) throws IOException {
            try (Mobula mobula = Mobula.connect()) {
                System.out.println(RunStorage.of(mobula).program());
                var _ = System.in.read();
            }
        }
    }

    private Mobula connect() {
        return Mobula.connect(ConnectOptions.defaults().withDirectory(folder));
    }

    private Path file(SavedValue value) {
        return folder.resolve("runs/values").resolve(value.files().getFirst().sha256());
    }

    private void age(SavedValue value) throws IOException {
        Files.setLastModifiedTime(file(value), FileTime.from(Instant.now().minus(Duration.ofHours(2))));
    }

    @Test
    void createsNothingBeforeItIsNeeded() {
        try (Mobula mobula = connect()) {
            var _ = RunStorage.of(mobula).save("small", "a text");
        }
        assertFalse(Files.exists(folder.resolve("runs")));
    }

    @Test
    void keepsTheFormatOfSavedBytes() {
        try (Mobula mobula = connect()) {
            SavedValue saved = RunStorage.of(mobula).save(List.of(mobula.put(5), mobula.put(new byte[20_000])), "refs");
            assertEquals("952b97fb2cccbcc16d2312e0f4951ec4169878d33a6af649b30eb8e6243de0e6", Sha256.of(saved.bytes()));
        }
    }

    @Test
    void deletesOldFilesUnlessTheyAreKeptOrClaimed() throws Exception {
        try (Mobula mobula = connect()) {
            RunStorage storage = RunStorage.of(mobula);
            SavedValue kept = storage.save(new byte[20_001], "kept");
            SavedValue unused = storage.save(new byte[20_002], "unused");
            SavedValue fresh = storage.save(new byte[20_003], "fresh");
            storage.journal().write(new Transaction().keep("run", kept.files())).get();
            age(kept);
            age(unused);
            try (Mobula other = connect()) {
                var _ = RunStorage.of(other);
            }

            assertFalse(storage.claim(unused));
            assertTrue(storage.claim(fresh));
            assertTrue(storage.claim(kept));
            assertTrue(Files.getLastModifiedTime(file(kept))
                    .toInstant()
                    .isAfter(Instant.now().minus(Duration.ofHours(1))));
        }
    }

    @Test
    void noticesADamagedFileAndRepairsItAtTheNextSave() throws IOException {
        SavedValue saved;
        try (Mobula mobula = connect()) {
            saved = RunStorage.of(mobula).save(new byte[20_000], "zeros");
        }
        byte[] bytes = Files.readAllBytes(file(saved));
        bytes[10_000] ^= 1;
        Files.write(file(saved), bytes);
        try (Mobula mobula = connect()) {
            RunStorage storage = RunStorage.of(mobula);
            assertThrows(ObjectLostException.class, () -> storage.load(saved, CLASSES));
            assertEquals(saved, storage.save(new byte[20_000], "zeros"));
            assertArrayEquals(new byte[20_000], (byte[]) storage.load(saved, CLASSES));
        }
    }

    /** The refs share one string, so they take little memory. */
    private static ObjectRef<?> megabytes(Mobula mobula, int count) {
        String megabyte = "x".repeat(1 << 20);
        return mobula.put(
                IntStream.range(0, count).mapToObj(_ -> mobula.put(megabyte)).toList());
    }

    @Test
    @Tag("slow")
    void refusesRefsOfMoreThanAGibibyteBeforeItCopiesAnything() {
        try (Mobula mobula = connect()) {
            ObjectRef<Integer> small = mobula.put(1);
            ObjectRef<?> images = megabytes(mobula, 1_030);
            Task<String> body = () -> small + " " + images;

            var refusal = assertThrows(
                    ValueException.class, () -> RunStorage.of(mobula).save(body, "step fit"));

            assertEquals(ErrorCode.VALUE_TOO_LARGE, refusal.code());
            assertTrue(
                    refusal.getMessage().matches(".*step fit.*captured images.*1.030 MiB.*first step.*S3.*"),
                    refusal.getMessage());
            assertFalse(Files.exists(folder.resolve("runs")));
        }
    }

    @Test
    void showsProgressOnlyForLargeCopies() throws Exception {
        try (Mobula mobula = connect()) {
            RunStorage storage = RunStorage.of(mobula);
            var printed = new ByteArrayOutputStream();
            OutputTap.call(printed, () -> {
                var _ = storage.save(megabytes(mobula, 2), "few");
                return storage.save(storage.load(storage.save(megabytes(mobula, 65), "many"), CLASSES), "loaded");
            });

            String text = printed.toString(StandardCharsets.UTF_8);
            assertTrue(text.matches("(?s).*Saving many: copying 65 MiB.*Saving many: done.*"), text);
            assertFalse(text.contains("Saving few") || text.contains("Saving loaded"), text);
        }
    }

    @Test
    @Tag("slow")
    void savedHandleFindsTheActorOfTheSameNameInALaterSession() {
        SavedValue saved;
        try (Mobula mobula = connect()) {
            saved = RunStorage.of(mobula)
                    .save(mobula.actor().name("a").detached().start(() -> "first"), "a handle");
        }
        try (Mobula mobula = connect()) {
            var dead = (ActorHandle<?>) RunStorage.of(mobula).load(saved, CLASSES);
            assertThrows(
                    ActorDiedException.class, () -> dead.call(actor -> actor).get(Duration.ofSeconds(30)));

            var _ = mobula.actor().name("a").detached().start(() -> "second");
            var found = (ActorHandle<?>) RunStorage.of(mobula).load(saved, CLASSES);
            assertEquals("second", found.call(actor -> actor).get());
        }
    }

    @Test
    void programIsOpenUntilItIsClosedOrKilled() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command =
                new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), OtherProgram.class.getName());
        command.environment().put("MOBULA_DIR", folder.toString());
        Process process = command.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        try (Mobula mobula = connect()) {
            RunStorage storage = RunStorage.of(mobula);
            String here;
            try (Mobula second = connect()) {
                here = RunStorage.of(second).program();
                assertTrue(storage.isOpen(here));
            }
            assertFalse(storage.isOpen(here));

            String elsewhere = process.inputReader().readLine();
            assertTrue(storage.isOpen(elsewhere));
            var end = storage.whenEnded(elsewhere);
            assertFalse(end.isDone());
            process.destroyForcibly().waitFor();
            assertFalse(storage.isOpen(elsewhere));
            end.get();
        } finally {
            process.destroyForcibly();
        }
    }
}
