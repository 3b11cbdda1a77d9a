package io.mobula.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.submit.Jars;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Marker;

/** Tests {@code mobula run} with the real scripts, in an installation like that of an archive. */
class RunProcessIT {
    private static final String LIBRARY_CLASS = "org/slf4j/Marker.class";

    private static final String ECHO = """
            public class Echo {
                public static void main(String[] arguments) throws Exception {
                    IO.println(java.util.List.of(arguments) + " " + System.getProperty("colour") + " " + IO.readln());
                    IO.println("pid " + ProcessHandle.current().pid());
                    IO.println("first " + System.getProperty("java.class.path").split(":")[0]);
                    IO.println("launcher " + (System.getProperty("io.mobula.libraries.url") != null));
                    var files = new io.mobula.api.spi.ClassFiles(Echo.class.getClassLoader());
                    IO.println("one jar " + files.entry("Echo").equals(files.entry("org/slf4j/Marker")));
                    IO.println("own version " + (org.slf4j.Marker.class.getMethods().length == 0));
                    System.exit(7);
                }
            }
            """;

    @TempDir
    private static Path folder;

    private static Path thin;

    private record Ended(int code, long pid, List<String> lines) {}

    @BeforeAll
    static void install() throws IOException {
        Path home = folder.resolve("the installation");
        Path lib = ScriptInstallation.make(home);
        Files.writeString(home.resolve("dist/mobula-program.aot"), "a damaged cache");
        Path noted = Files.createDirectory(home.resolve("dist/cached-jars"));
        try (var jars = Files.newDirectoryStream(lib)) {
            for (Path jar : jars)
                Files.setLastModifiedTime(
                        Files.createFile(noted.resolve(jar.getFileName())), Files.getLastModifiedTime(jar));
        }
        thin = Jars.compile(folder.resolve("thin.jar"), Optional.of("Echo"), Map.of("Echo", ECHO));
        Jars.compile(folder.resolve("library.jar"), Optional.empty(), Map.of("Part", "class Part {}"));
        Files.writeString(folder.resolve("Broken.java"), "class Broken { int a = \"\"; }");
        Files.writeString(folder.resolve("options"), "-Xss1m\n-cp thin.jar\n");
        Files.writeString(folder.resolve("text.jar"), "not a jar");
    }

    @Test
    void aThinJarRunsInTheFirstJvm() throws Exception {
        assertEchoes("thin.jar", "launcher true", "one jar false", "own version false");
    }

    @Test
    void aFatJarWithTheSameLibrariesRunsInTheFirstJvmAndIsHashedAsOnNodes() throws Exception {
        try (var same = Marker.class.getResourceAsStream("/" + LIBRARY_CLASS)) {
            withLibraryClass("fat.jar", same.readAllBytes());
        }
        assertEchoes("fat.jar", "launcher true", "one jar true", "own version false");
    }

    @Test
    void aProgramsOwnVersionOfALibraryWins() throws Exception {
        Path other = Jars.compile(
                folder.resolve("other.jar"),
                Optional.empty(),
                Map.of("Marker", "package org.slf4j; public interface Marker {}"));
        try (FileSystem files = FileSystems.newFileSystem(other)) {
            withLibraryClass("own.jar", Files.readAllBytes(files.getPath(LIBRARY_CLASS)));
        }
        assertEchoes("own.jar", "launcher false", "one jar true", "own version true");
    }

    @Test
    void aSourceFileIsShippedWithItsNeighbours() throws Exception {
        Files.writeString(folder.resolve("Helper.java"), "class Helper { static int answer() { return 42; } }");
        Files.writeString(folder.resolve("Ask.java"), """
                void main() {
                    try (var mobula = io.mobula.api.Mobula.connect(io.mobula.api.ConnectOptions.strict())) {
                        IO.println(mobula.submit(() -> Helper.answer()).get());
                    }
                }
                """);
        Ended ended = run("Ask.java");
        assertEquals(List.of("42"), ended.lines());
        assertEquals(0, ended.code());
    }

    @Test
    void anOptionThatExcludesTheCacheReachesAPlainJvm() throws Exception {
        Ended ended = run("-Xshare:auto", "-XX:+UseParallelGC", "-cp", "thin.jar", "Echo");
        assertTrue(ended.lines().contains("launcher false"), ended.lines()::toString);
    }

    @Test
    void aProgramInAFolderOfDataRunsInAPlainJvm() throws Exception {
        Path data = Files.createDirectories(folder.resolve("data"));
        for (int i = 0; i <= 5_000; i++) Files.createFile(data.resolve("part-" + i));
        Ended ended = run("-cp", "data:thin.jar", "Echo");
        assertTrue(ended.lines().contains("launcher false"), ended.lines()::toString);
    }

    /** Pekko needs this library too, but is not its only user. */
    @Test
    void aProgramHasTheLibraryWithWhichS3RequestsAreSigned() throws Exception {
        Files.writeString(
                folder.resolve("Sign.java"), "void main() { IO.println(org.reactivestreams.Subscriber.class); }");
        assertEquals(
                List.of("interface org.reactivestreams.Subscriber"),
                run("Sign.java").lines());
    }

    @ParameterizedTest
    @CsvSource({
        "missing.jar, There is no file missing.jar",
        "text.jar, text.jar cannot be read as a jar",
        "library.jar, The manifest of library.jar names no Main-Class",
        "shop.Main, The class path has no class shop.Main",
        "-cp library.jar Part, Part has no main method",
        "@options Echo, options names a class path",
        "Broken.java, Broken.java does not compile"
    })
    void aProgramThatCannotStartEndsWithOneMessage(String command, String message) throws Exception {
        Ended ended = run(command.split(" ", -1));
        assertTrue(ended.lines().getLast().startsWith("mobula: " + message), ended.lines()::toString);
        assertEquals(1, ended.code());
    }

    @Test
    void anOptionForTheClusterIsRefusedWithItsVariable() throws Exception {
        Ended ended = run("--verbose", "--address=127.0.0.1:1", "thin.jar");
        assertTrue(
                ended.lines().getLast().contains("no option --address. Set MOBULA_ADDRESS"), ended.lines()::toString);
        assertEquals(2, ended.code());
    }

    private static void assertEchoes(String jar, String... facts) throws Exception {
        Ended ended = run("-Dcolour=dark red", jar, "a b", "", "--help");
        var expected = new ArrayList<>(List.of("[a b, , --help] dark red typed", "pid " + ended.pid()));
        expected.add("first " + jar);
        expected.addAll(List.of(facts));
        assertEquals(expected, ended.lines());
        assertEquals(7, ended.code());
    }

    private static void withLibraryClass(String name, byte[] content) throws IOException {
        try (FileSystem files = FileSystems.newFileSystem(Files.copy(thin, folder.resolve(name)))) {
            Files.createDirectories(files.getPath(LIBRARY_CLASS).getParent());
            Files.write(files.getPath(LIBRARY_CLASS), content);
        }
    }

    private static Ended run(String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("the installation/mobula", "run", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.redirectInput(
                Files.writeString(folder.resolve("input"), "typed\n").toFile());
        builder.environment().put("MOBULA_JDK", System.getProperty("java.home"));
        builder.environment().put("MOBULA_DIR", folder.resolve("home").toString());
        builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Ended(process.waitFor(), process.pid(), printed.lines().toList());
    }
}
