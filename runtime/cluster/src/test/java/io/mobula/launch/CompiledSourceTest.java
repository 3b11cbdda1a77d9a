package io.mobula.launch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompiledSourceTest {
    @TempDir
    private Path folder;

    private Path main;
    private Path cache;

    @BeforeEach
    void write() throws IOException {
        cache = folder.resolve("cache");
        main = save(
                "shop/Main.java",
                "package shop; import java.util.*; class Main { Date a = new Date(); String b = text.Words.HELLO; }");
        save("text/Words.java", "package text; public class Words { public static final String HELLO = \"first\"; }");
    }

    @Test
    void aFileThatImportsMissingModulesNamesThem() throws IOException {
        save(
                "shop/Main.java",
                "package shop; import io.mobula.data.*; import io.mobula.xgboost.Predictor; class Main {}");

        String message =
                assertThrows(LaunchFailure.class, () -> compile("jars")).getMessage();

        assertTrue(message.contains("`mobula --with data,xgboost`"), message);
    }

    @Test
    void classesAreKeptUntilTheClassPathChanges() throws Exception {
        CompiledSource first = compile("jars");
        assertEquals("shop.Main", first.firstClass());
        assertEquals(
                List.of("shop/Main.class", "text/Words.class"),
                List.copyOf(first.classes().keySet()));
        FileTime written = age(kept(), Duration.ofDays(1));

        assertEquals(mainClass(first), mainClass(compile("jars")));
        assertEquals(written, Files.getLastModifiedTime(kept()));
        compile("other jars");
        assertNotEquals(written, Files.getLastModifiedTime(kept()));
    }

    @Test
    void theOrderOfTheClassPathCounts() throws Exception {
        var kept = new LaunchCache(Optional.of(cache));
        var _ = CompiledSource.of(main, "one:two", Optional.of("same files"), kept);
        FileTime written = age(kept(), Duration.ofDays(1));
        var _ = CompiledSource.of(main, "two:one", Optional.of("same files"), kept);
        assertNotEquals(written, Files.getLastModifiedTime(kept()));
    }

    @Test
    void aChangedConstantAndANewNeighbourReachTheClasses() throws Exception {
        compile("jars");
        save("text/Words.java", "package text; public class Words { public static final String HELLO = \"later\"; }");
        assertTrue(mainClass(compile("jars")).contains("later"));
        save("shop/Date.java", "package shop; class Date {}");
        assertFalse(mainClass(compile("jars")).contains("java/util/Date"));
    }

    @Test
    void aDamagedOrUnwritableCacheIsIgnored() throws Exception {
        String expected = mainClass(compile("jars"));
        byte[] whole = Files.readAllBytes(kept());
        for (int length : new int[] {0, whole.length / 2}) {
            Files.write(kept(), Arrays.copyOf(whole, length));
            assertEquals(expected, mainClass(compile("jars")));
        }
        cache = main.resolve("below a file");
        assertEquals(expected, mainClass(compile("jars")));
    }

    @Test
    void oldFilesOfTheCacheAreDeleted() throws Exception {
        Path old = Files.createFile(Files.createDirectory(cache).resolve("old"));
        age(old, Duration.ofDays(31));
        compile("jars");
        assertFalse(Files.exists(old));
    }

    private CompiledSource compile(String stamp) throws Exception {
        String noJars = folder.resolve("none").toString();
        return CompiledSource.of(main, noJars, Optional.of(stamp), new LaunchCache(Optional.of(cache)))
                .orElseThrow();
    }

    private Path kept() throws IOException {
        try (Stream<Path> files = Files.list(cache)) {
            return files.findFirst().orElseThrow();
        }
    }

    private static FileTime age(Path file, Duration age) throws IOException {
        return Files.getLastModifiedTime(
                Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(age))));
    }

    private static String mainClass(CompiledSource source) {
        return new String(source.classes().get("shop/Main.class"), ISO_8859_1);
    }

    private Path save(String name, String text) throws IOException {
        Path file = folder.resolve("src").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
