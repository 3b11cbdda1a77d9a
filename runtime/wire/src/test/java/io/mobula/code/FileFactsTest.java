package io.mobula.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import io.mobula.api.spi.FileStamp;
import io.mobula.cluster.Until;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileFactsTest {
    /** Some jar that has not changed for a while. */
    private static final Path OLD = Path.of(URI.create(
            Test.class.getProtectionDomain().getCodeSource().getLocation().toString()));

    @TempDir
    Path dir;

    private Path kept;

    @BeforeEach
    void choosePlace() {
        kept = dir.resolve("cache/hashes");
    }

    /** Hashes the file as a new program would. */
    private String hash(Path file) throws IOException {
        return FileFacts.in(kept, Sha256::isName).of(file, Sha256::ofContent);
    }

    private String remembered(Path file) throws IOException {
        return FileFacts.in(kept, Sha256::isName).of(file, _ -> fail("the file was read again"));
    }

    private static void awaitSettled(Path file) throws Exception {
        Until.holds(
                "the file has settled",
                Duration.ofMinutes(1),
                () -> FileStamp.of(file).isPresent());
    }

    @Test
    void aLaterProgramFindsTheHash() throws IOException {
        String sha256 = hash(OLD);
        assertEquals(Sha256.ofContent(OLD), sha256);
        assertEquals(List.of(sha256 + " " + FileStamp.of(OLD).orElseThrow() + " " + OLD), Files.readAllLines(kept));
        assertEquals(Sha256.ofContent(OLD), remembered(OLD));
    }

    @Test
    void otherContentOfTheSameSizeAndTimeIsHashedAnew() throws Exception {
        Path jar = Files.writeString(dir.resolve("with a space.jar"), "first");
        awaitSettled(jar);
        FileTime time = Files.getLastModifiedTime(jar);
        String first = hash(jar);
        Files.writeString(jar, "other");
        Files.setLastModifiedTime(jar, time);
        String justChanged = hash(jar);
        awaitSettled(jar);
        String settled = hash(jar);
        assertFalse(first.equals(justChanged));
        assertEquals(justChanged, settled);
    }

    @Test
    void passesOverWhatMakesNoSense() throws IOException {
        String sha256 = hash(OLD);
        Files.writeString(
                kept,
                "\n" + sha256 + "\n" + sha256 + " 1-2 x\n" + sha256 + " a-b-c x\nnone 1-2-3 x\n" + sha256,
                StandardOpenOption.APPEND);
        assertEquals(Sha256.ofContent(OLD), remembered(OLD));
    }

    @Test
    void aFactThatWasCutIsReadAgain() throws IOException {
        String sha256 = hash(OLD);
        Files.writeString(kept, Files.readString(kept).substring(10));
        assertEquals(sha256, hash(OLD));
    }

    @Test
    void aBrokenCharacterCostsItsLineOnly() throws IOException {
        hash(OLD);
        Files.write(kept, new byte[] {(byte) 0xc3, '\n'}, StandardOpenOption.APPEND);
        assertEquals(Sha256.ofContent(OLD), remembered(OLD));
    }

    @Test
    void hashesWhereNothingCanBeKept() throws IOException {
        Files.writeString(dir.resolve("cache"), "a file where the folder should be");
        assertEquals(Sha256.ofContent(OLD), hash(OLD));
    }

    @Test
    void beginsAnewWhenItHasGrownTooLarge() throws IOException {
        Files.createDirectories(kept.getParent());
        Files.writeString(kept, "x\n".repeat(600_000));
        hash(OLD);
        assertEquals(1, Files.readAllLines(kept).size());
    }
}
