package io.mobula.folders;

import static io.mobula.folders.SmallCluster.contents;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.JobException;
import io.mobula.system.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Work in any language that meets a path which has stayed with the program. */
@EnabledOnOs(OS.LINUX)
class PlaceholdersTest {
    @TempDir
    private Path base;

    @AutoClose
    private SmallCluster cluster;

    private Path project;
    private FileClient node;
    private Path copy;

    @BeforeEach
    void start() throws IOException {
        project = base.resolve("project");
        for (String path : List.of("data/a", "parts/1.csv", "parts/2.csv", "run.log", "model"))
            write(project, path, "old");
        write(project, ".gitignore", "data/\n2.csv\n*.log\n.gitignore");
        startProgram();
    }

    private void startProgram() throws IOException {
        cluster = new SmallCluster(base);
        node = cluster.node(1);
        copy = node.workingFolder();
    }

    private static void write(Path folder, String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void aNameThatCannotTravelFailsOnlyTheWorkThatHasMadeIt() throws Throwable {
        var touch = new ProcessBuilder("sh", "-c", "touch \"$(printf 'caf\\351')\"").directory(copy.toFile());
        String message = assertThrows(
                        JobException.class, () -> run(() -> touch.start().waitFor()))
                .getMessage();
        assertTrue(message.contains("is not valid UTF-8"), message);
        run(() -> write(copy, "later", "new"));
        assertEquals("new", Files.readString(project.resolve("later")));
    }

    /** Runs a body as an executor does. */
    private void run(Executable body) throws Throwable {
        node.await(cluster.server.publish());
        long uses = node.countWithheldUses();
        body.execute();
        node.refuseWithheldUse(uses, null);
        node.publishResult();
    }

    private void assertRefused(String path, Executable body) {
        var failure = assertThrows(JobException.class, () -> run(body));
        assertEquals(ErrorCode.FILES_NOT_SENT, failure.code());
        assertTrue(failure.getMessage().contains("has used " + path + ", which"), failure.getMessage());
        assertTrue(failure.getMessage().contains("'send = ignored-files'"), failure.getMessage());
    }

    @Test
    void workSeesTheNamesAndFailsOnlyIfItNeedsTheContents() throws Throwable {
        Map<String, String> before = contents(project);
        run(() -> {
            assertEquals(List.of("data", "model", "parts", "run.log"), names(copy));
            assertEquals(names(project.resolve("parts")), names(copy.resolve("parts")));
            assertTrue(Files.isDirectory(copy.resolve("data")) && Files.isRegularFile(copy.resolve("parts/2.csv")));
        });

        assertRefused("data/", () -> names(copy.resolve("data")));
        assertRefused("parts/2.csv", () -> Files.readString(copy.resolve("parts/2.csv")));
        assertRefused(
                "parts/2.csv",
                () -> new ProcessBuilder("cat", copy + "/parts/2.csv").start().waitFor());
        assertRefused("run.log", () -> Files.move(copy.resolve("run.log"), copy.resolve("moved")));
        assertRefused("parts/2.csv", () -> Files.delete(copy.resolve("parts/2.csv")));
        run(() -> {});
        assertEquals(before, contents(project));
    }

    @Test
    void aReaderFailsEvenIfItKeepsTheFileOpenOrAnotherBodyEndsFirst() throws IOException {
        long uses = node.countWithheldUses();
        try (var _ = Files.newInputStream(copy.resolve("parts/2.csv"))) {
            for (int body = 0; body < 2; body++)
                assertThrows(JobException.class, () -> node.refuseWithheldUse(uses, null));
        }
    }

    @Test
    void workAppendsToAnIgnoredLogAndAddsToAnIgnoredFolder() throws Throwable {
        try (var log = Files.newBufferedWriter(copy.resolve("run.log"), CREATE, APPEND)) {
            run(() -> write(copy, "data/b", "new"));
            run(() -> log.append(" and new").flush());
        }
        run(() -> assertEquals(List.of("a", "b"), names(copy.resolve("data"))));

        assertRefused("data/a", () -> Files.readString(copy.resolve("data/a")));
        assertEquals(Map.of("a", "old", "b", "new"), contents(project.resolve("data")));
        assertEquals("old and new", Files.readString(project.resolve("run.log")));
    }

    /** Writes as a Python worker does. */
    private void rewrite(String path, String text) throws IOException {
        Path note = copy.resolveSibling("appends/" + UUID.nameUUIDFromBytes(path.getBytes(UTF_8)) + ".whole");
        Files.createSymbolicLink(note, Path.of("0"));
        write(copy, path, text);
    }

    @Test
    void aWholeNewFileReplacesAWithheldOneWhichIsKept() throws Throwable {
        Set<PosixFilePermission> ofSecret = PosixFilePermissions.fromString("rw-------");
        Files.setPosixFilePermissions(project.resolve("data/a"), ofSecret);
        List<String> paths = List.of("data/a", "parts/2.csv", "run.log");
        run(() -> {
            for (String path : paths) rewrite(path, "new");
        });

        for (String path : paths) {
            assertEquals("new", Files.readString(project.resolve(path)));
            run(() -> assertEquals("new", Files.readString(copy.resolve(path))));
        }
        assertEquals(ofSecret, Files.getPosixFilePermissions(project.resolve("data/a")));
        assertEquals(3, Collections.frequency(contents(base.resolve("kept")).values(), "old"));
    }

    @Test
    void aFileThatMayDependOnAWithheldOneReplacesNothing() throws IOException {
        var unknownWrite = assertThrows(JobException.class, () -> run(() -> write(copy, "parts/2.csv", "new")));
        assertEquals(ErrorCode.FILE_CONFLICT, unknownWrite.code());
        assertRefused("run.log", () -> rewrite("data/a", "of " + Files.readString(copy.resolve("run.log"))));
        assertThrows(JobException.class, node::publishResult);

        for (String path : List.of("parts/2.csv", "data/a"))
            assertEquals("old", Files.readString(project.resolve(path)));
    }

    @Test
    void workComputesTheCachedCallsOfAnIgnoredCacheAgain() throws Throwable {
        String first = "data/slow/" + "a".repeat(32) + "/metadata.json";
        String second = first.replace("aa", "bb");
        for (String path : List.of("data/slow/func_code.py", first, second)) write(project, path, "old");
        run(() -> Files.createDirectories(copy.resolve(first).getParent()));
        run(() -> {
            assertEquals(Map.of(), contents(copy.resolve("data/slow").resolve("a".repeat(32))));
            assertFalse(Files.exists(copy.resolve("data/slow/func_code.py")));
            write(copy, "data/slow/func_code.py", "old");
            for (String path : List.of(first, second)) write(copy, path, "new");
        });

        for (String path : List.of(first, second)) assertEquals("new", Files.readString(project.resolve(path)));
        assertEquals(1, cluster.notes.size(), cluster.notes::toString);
    }

    @Test
    void aFolderThatWorkHasWrittenToCannotBeListedUntilItsNamesHaveArrived() throws Throwable {
        assertRefused("data/", () -> {
            write(copy, "data/b", "new");
            node.publishResult(); // of another body
            names(copy.resolve("data"));
        });
        run(() -> assertEquals(List.of("a", "b"), names(copy.resolve("data"))));
    }

    @Test
    void workListsItsOwnSubfolderButNotOneThatTheProgramHasToo() throws Throwable {
        write(project, ".gitignore", "data/\nout/");
        write(project, "out/best/1", "old");
        run(() -> {
            write(copy, "data/new/1", "new");
            assertEquals(Map.of("1", "new"), contents(copy.resolve("data/new")));
        });

        assertRefused("out/", () -> {
            write(copy, "out/best/2", "new");
            write(copy, "model", "of " + names(copy.resolve("out/best")));
        });
        assertThrows(JobException.class, node::publishResult);
        assertEquals("old", Files.readString(project.resolve("model")));
    }

    @Test
    void afterTheProgramsEndAWrittenFolderStaysIncomplete() throws Throwable {
        cluster.startLastingWork();
        node.keep();
        cluster.hasEnded = true;
        for (int executor = 0; executor < 2; executor++) {
            String name = "data/" + executor;
            run(() -> write(copy, name, "new"));
            run(() -> assertEquals("new", Files.readString(copy.resolve(name))));
            assertRefused("data/", () -> names(copy.resolve("data")));
            cluster.endExecutors();
            node = cluster.node(1);
        }
    }

    @Tag("slow")
    @Test
    void moreIgnoredPathsThanTheKernelsQueueHoldsAreAllGuarded() throws Throwable {
        for (int i = 0; i < 17_000; i++)
            Files.createLink(project.resolve("parts/" + i + ".log"), project.resolve("run.log"));
        run(() -> assertEquals(names(project.resolve("parts")), names(copy.resolve("parts"))));
        assertRefused("parts/9999.log", () -> Files.readString(copy.resolve("parts/9999.log")));
    }

    @Test
    void aNodeWithoutInotifyTakesOnlyAFolderThatLacksNothing() throws IOException {
        Path root = Files.createDirectory(base.resolve("elsewhere"));
        try (var placeholders = new Placeholders(root, FolderWatch.blind(), Consent.LINE, false)) {
            placeholders.match(List.of(".gitignore"));
            String message = assertThrows(IOException.class, () -> placeholders.match(List.of("data/")))
                    .getMessage();
            assertTrue(message.matches("data/ is not sent.*needs Linux.*" + Consent.LINE), message);
            assertTrue(placeholders.isOutdated());
            assertEquals(List.of(), names(root));
        }
    }

    @Test
    void workCannotMoveAnIgnoredFolderAsideAndMakeItAnew() {
        assertRefused("data/", () -> {
            Files.move(copy.resolve("data"), copy.resolve("old"));
            write(copy, "data/b", "new");
        });
    }

    @Test
    void aResultOfMissingDataDoesNotReplaceAFileOfTheProgram() throws IOException {
        assertRefused("data/", () -> write(copy, "model", "of " + names(copy.resolve("data"))));

        assertThrows(JobException.class, node::publishResult);
        assertEquals("old", Files.readString(project.resolve("model")));
    }

    @Test
    void aRefusedBodyThatHasWrittenNothingHoldsNoLaterFileBack() throws Throwable {
        assertRefused("data/", () -> names(copy.resolve("data")));
        node.publishResult();
        run(() -> write(copy, "model", "new"));
        assertEquals("new", Files.readString(project.resolve("model")));
    }

    @Test
    void placeholdersFollowTheProgramsFolderAndEndWithTheProgram() throws Throwable {
        FileTrees.delete(project.resolve("parts"));
        write(project, "later.log", "new");
        run(() -> assertEquals(List.of("data", "later.log", "model", "run.log"), names(copy)));

        cluster.close();
        assertFalse(Files.exists(copy.resolve("data")));
        write(project, Consent.FILE, Consent.LINE);
        startProgram();
        run(() -> assertEquals(contents(project), contents(copy)));
    }
}
