package io.mobula.folders;

import static io.mobula.folders.SmallCluster.contents;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.JobException;
import io.mobula.folders.proto.Change;
import io.mobula.folders.proto.Commit;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.folders.proto.FileQuestion;
import io.mobula.system.FileTrees;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class TravellingFilesTest {
    @TempDir
    private Path base;

    private Path project;

    @AutoClose
    private SmallCluster cluster;

    @BeforeEach
    void start() throws IOException {
        if (cluster != null) cluster.close();
        cluster = new SmallCluster(base);
        project = base.resolve("project");
    }

    private static Path write(Path folder, String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        return Files.writeString(folder.resolve(path), text);
    }

    private List<String> keptTexts() throws IOException {
        return contents(base.resolve("kept")).values().stream()
                .filter(text -> !text.equals("/"))
                .toList();
    }

    private static void assertFails(ErrorCode code, String text, FileClient node) {
        var failure = assertThrows(JobException.class, node::publishResult);
        assertEquals(code, failure.code());
        assertTrue(failure.getMessage().contains(text), failure.getMessage());
    }

    @Test
    void dataLeavesTheProgramOnceAndLaterOnlyIfItHasChanged() throws Exception {
        for (int i = 0; i < 4; i++)
            write(project, "data/" + i, String.valueOf(i).repeat(1 << 20));
        try (var threads = Executors.newCachedThreadPool()) {
            List<Callable<FileClient>> joins =
                    List.of(() -> cluster.node(1), () -> cluster.node(2), () -> cluster.node(3));
            for (Future<FileClient> node : threads.invokeAll(joins))
                assertEquals(contents(project), contents(node.get().workingFolder()));
        }
        assertEquals(4 << 20, cluster.bytesFromProgram.get());

        start();
        write(project, "data/0", "new");
        Files.move(project.resolve("data/1"), project.resolve("renamed"));
        assertEquals(contents(project), contents(cluster.node(1).workingFolder()));
        assertEquals(3, cluster.bytesFromProgram.get());
    }

    @Test
    void theNextProgramFindsNoScratchFileInTheCopyAndNoGap() throws IOException {
        write(project, ".mobulaignore", "scratch/");
        write(project, "data/a", "1");
        Path copy = cluster.node(1).workingFolder();
        write(copy, "scratch/b", "2");
        start();
        assertEquals(contents(project), contents(cluster.node(1).workingFolder()));

        start();
        Files.setLastModifiedTime(copy.resolveSibling("sealed"), FileTime.fromMillis(0));
        Files.delete(copy.resolve("data/a"));
        assertEquals(contents(project), contents(cluster.node(1).workingFolder()));
    }

    @Test
    void callsThatOnlyReadAskNothing() throws IOException {
        write(project, "a", "1");
        FileClient node = cluster.node(1);
        long before = cluster.questions.get();
        node.await(cluster.server.publish());
        assertEquals("1", Files.readString(node.workingFolder().resolve("a")));
        node.await(node.publish());
        assertEquals(before, cluster.questions.get());
    }

    @Test
    void aNodeThatSeesTheFolderCopiesNothingAndLeavesNoProbe() throws IOException {
        write(project, "a", "1");
        assertEquals(project, cluster.nodeWithSharedDisk(1).workingFolder());
        assertEquals(Map.of("a", "1"), contents(project));
        assertEquals(0, cluster.bytesFromProgram.get());
    }

    @Test
    void ignoredFilesAndVariablesNeedConsentWhichWorkCannotGive() throws IOException {
        write(project, ".gitignore", "data/");
        for (String path : List.of("data/a", ".env", ".git/config", "venv/pyvenv.cfg")) write(project, path, "private");
        FileClient node = cluster.node(1);
        assertEquals(Set.of(".gitignore"), contents(node.workingFolder()).keySet());
        assertEquals(List.of(".env", "data/"), node.withheld());
        assertEquals(Map.of(), node.variables());
        assertTrue(cluster.notes.getFirst().contains("'send = ignored-files'"));

        write(node.workingFolder(), Consent.FILE, Consent.LINE);
        for (String path : List.of("data/a", "data/b", "venv/evil")) write(node.workingFolder(), path, "of work");
        assertFails(ErrorCode.FILE_CONFLICT, "'send = ignored-files'", node);
        assertEquals(Map.of("a", "private", "b", "of work"), contents(project.resolve("data")));
        assertFalse(Files.exists(project.resolve(Consent.FILE)) || Files.exists(project.resolve("venv/evil")));
        Files.delete(node.workingFolder().resolve(".gitignore"));
        node.awaitNewest();
        assertFalse(contents(node.workingFolder()).containsValue("private"));

        write(project, Consent.FILE, Consent.LINE);
        write(project, ".gitignore", "data/");
        start();
        node = cluster.node(1);
        assertEquals(
                Set.of(".gitignore", Consent.FILE, ".env", "data", "data/a", "data/b"),
                contents(node.workingFolder()).keySet());
        assertEquals(Map.of("PASSWORD", "hunter2"), node.variables());
    }

    @Test
    void theFilesThatWorkWritesIntoATaggedCacheComeHome() throws IOException {
        FileClient node = cluster.node(1);
        write(node.workingFolder(), "models/CACHEDIR.TAG", "tag");
        node.publishResult();
        write(node.workingFolder(), "models/tuned", "weights");
        node.publishResult();
        assertEquals(Map.of("CACHEDIR.TAG", "tag", "tuned", "weights"), contents(project.resolve("models")));
    }

    @Test
    void aConsentInAnotherEncodingIsRefused() throws IOException {
        Files.writeString(project.resolve(Consent.FILE), Consent.LINE, StandardCharsets.UTF_16LE);
        assertTrue(assertThrows(IOException.class, () -> Consent.read(project))
                .getMessage()
                .contains(Consent.FILE + " is not in UTF-8"));
    }

    @Test
    void aMisspeltConsentIsRefused() throws IOException {
        write(project, Consent.FILE, "send = ignored");
        assertTrue(assertThrows(IOException.class, () -> Consent.read(project))
                .getMessage()
                .contains(Consent.LINE));
    }

    @Test
    void anEditOfTheUserStaysAndSoDoesTheVersionOfTheWork() throws IOException {
        write(project, "a", "old");
        FileClient node = cluster.node(1);
        write(project, "a", "user");
        write(node.workingFolder(), "a", "work");
        assertFails(ErrorCode.FILE_CONFLICT, "Work on node-1 has changed a", node);
        assertEquals(List.of("work"), keptTexts());
        node.awaitKnown();
        assertEquals(Map.of("a", "user"), contents(node.workingFolder()));
        assertEquals(Map.of("a", "user"), contents(project));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "log"})
    void theLinesOfLoggersOnAllMachinesArrive(String ignored) throws IOException {
        write(project, ".gitignore", ignored);
        List<FileClient> nodes = List.of(cluster.node(1), cluster.node(2));
        try (Writer own = Files.newBufferedWriter(project.resolve("log"), CREATE, APPEND);
                Writer first =
                        Files.newBufferedWriter(nodes.get(0).workingFolder().resolve("log"), CREATE, APPEND);
                Writer second =
                        Files.newBufferedWriter(nodes.get(1).workingFolder().resolve("log"), CREATE, APPEND)) {
            for (int call = 0; call < 6; call++) {
                if (call % 3 == 1) nodes.get(call % 2).awaitNewest();
                (call % 2 == 0 ? first : second).append("done\n").flush();
                nodes.get(call % 2).publishResult();
            }
            own.write("end\n");
        }
        assertEquals("done\n".repeat(6) + "end\n", Files.readString(project.resolve("log")));
    }

    @Test
    void equalLinesOfTwoNodesAreNeitherJoinedNorDroppedByAGuess() throws IOException {
        write(project, "table", "head\n");
        List<FileClient> nodes = List.of(cluster.node(1), cluster.node(2));
        for (FileClient node : nodes) write(node.workingFolder(), "table", "head\nrow\n");
        nodes.getFirst().publishResult();
        assertFails(ErrorCode.FILE_CONFLICT, "so has another node", nodes.getLast());
        assertEquals(Map.of("table", "head\nrow\n"), contents(project));
    }

    @Test
    void twoNodesMayCacheTheSameCallOfJoblib() throws IOException {
        write(project, "fit/func_code.py", "");
        String entry = "fit/" + "0".repeat(32) + "/metadata.json";
        List<FileClient> nodes = List.of(cluster.node(1), cluster.node(2));
        write(nodes.getFirst().workingFolder(), entry, "1");
        write(nodes.getLast().workingFolder(), entry, "2");

        nodes.forEach(FileClient::publishResult);

        assertEquals("1", Files.readString(project.resolve(entry)));
    }

    @Test
    void aDatabaseThatTheProgramHasOpenKeepsItsLog() throws IOException {
        try (var _ = FileChannel.open(write(project, "db", "1"), WRITE);
                var _ = FileChannel.open(write(project, "db-wal", "2"), WRITE)) {
            FileClient node = cluster.node(1);
            write(node.workingFolder(), "db", "12");
            Files.delete(node.workingFolder().resolve("db-wal"));
            assertFails(ErrorCode.FILE_CONFLICT, "Close it before the call", node);
            assertEquals(Map.of("db", "1", "db-wal", "2"), contents(project));
        }
    }

    @Test
    void aHalfWrittenFileWaitsForItsTask() throws IOException {
        FileClient node = cluster.node(1);
        node.bodyBegins();
        try (OutputStream open = Files.newOutputStream(node.workingFolder().resolve("slow"))) {
            open.write('1');
            write(node.workingFolder(), "fast", "2");
            var _ = node.publish();
            assertEquals(Map.of("fast", "2"), contents(project));
            node.bodyEnded();
            var _ = node.publish();
            assertEquals(Map.of("fast", "2", "slow", "1"), contents(project));
        }
    }

    @Test
    void aFileThatChangesWhileItIsSentArrivesWholeOrNotAtAll() throws IOException {
        write(project, "a", "old");
        cluster.beforeFetch = () -> write(project, "a", "new");
        assertEquals(Map.of("a", "new"), contents(cluster.node(1).workingFolder()));
        var counter = new AtomicInteger(100);
        cluster.beforeFetch = () -> write(project, "a", String.valueOf(counter.incrementAndGet()));
        assertTrue(assertThrows(IOException.class, () -> cluster.node(2))
                .getMessage()
                .contains("changed meanwhile"));
    }

    @Test
    void aLinkThatLeavesTheFolderIsReadButNotWritten() throws IOException {
        Files.createSymbolicLink(
                project.resolve("data"), write(base, "outside/a", "1").getParent());
        FileClient node = cluster.node(1);
        assertEquals(Map.of("data", "/", "data/a", "1"), contents(node.workingFolder()));
        write(node.workingFolder(), "data/a", "2");
        assertFails(ErrorCode.FILE_CONFLICT, "behind a link", node);
        assertEquals(Map.of("a", "1"), contents(base.resolve("outside")));
    }

    @ParameterizedTest
    @CsvSource({"../out,x", "a/../../out,x", "/out,x", "'',x", "link,../out", "link,/out"})
    void aReturnedPathMustStayInside(String path, String target) throws IOException {
        var change = Change.newBuilder()
                .setAfter(FileEntry.newBuilder()
                        .setPath(path)
                        .setKind(FileKind.LINK)
                        .setLinkTarget(target));
        var question = FileQuestion.newBuilder().setCommit(Commit.newBuilder().addChanges(change));
        var link = new SmallCluster.Link(cluster, 1, false);
        assertTrue(assertThrows(IOException.class, () -> link.ask(question))
                .getMessage()
                .contains("leads out"));
        assertEquals(Map.of(), contents(project));
    }

    @Test
    void aDeletedFileOfTheUserIsKeptAndAnEmptiedCacheDeletesNothing() throws IOException {
        Files.setLastModifiedTime(write(project, "a", "1"), FileTime.fromMillis(0));
        write(project, "b", "2");
        write(project, "consumed", "3");
        FileClient node = cluster.node(1);
        Files.delete(node.workingFolder().resolve("a"));
        Files.delete(node.workingFolder().resolve("consumed"));
        var _ = node.publish();
        assertEquals(List.of("1"), keptTexts());
        FileTrees.delete(base.resolve("node-1"));
        assertFails(ErrorCode.FILES_NOT_SENT, "was deleted", node);
        assertEquals(Map.of("b", "2"), contents(project));
    }

    @Test
    void aMillionFilesAreRefusedWithTheirFolder() throws IOException {
        Path data = Files.createDirectory(project.resolve("data"));
        for (int i = 0; i < 1000; i++)
            Files.createSymbolicLink(
                    data.resolve("part-" + i), write(base, "images/" + i, "").getParent());

        assertTrue(assertThrows(IOException.class, () -> cluster.node(1))
                .getMessage()
                .contains("more than 250,000 files, most of them in ./data/"));
    }

    @Test
    void aFullDiskCostsOnlyUnusedCopies() throws IOException {
        var cache = new FileCache(base.resolve("cache"));
        try (var used = cache.take("one")) {
            Path stays = write(used.folder(), "a", "");
            Path goes;
            try (var unused = cache.take("one")) {
                goes = write(unused.folder(), "a", "");
            }
            assertTrue(assertThrows(IOException.class, () -> cache.makeRoom(Long.MAX_VALUE))
                    .getMessage()
                    .contains("MiB are free"));
            assertEquals(List.of(true, false), List.of(Files.exists(stays), Files.exists(goes)));
        }
    }

    @Test
    void aChangeOfAFileLeavesItsHardLinkInACopyAlone() throws IOException {
        write(project, "last", "epoch 1");
        FileClient node = cluster.node(1);
        Files.createLink(
                node.workingFolder().resolve("best"), node.workingFolder().resolve("last"));
        node.publishResult();
        write(project, "last", "epoch 2");
        node.await(cluster.server.publish());
        assertEquals(Map.of("best", "epoch 1", "last", "epoch 2"), contents(node.workingFolder()));
    }

    @Test
    void aCopyIsDeletedAfterAWeekWithoutUse() throws IOException {
        var cache = new FileCache(base.resolve("cache"));
        var copies = new ArrayList<Path>();
        for (int days : List.of(6, 8)) {
            try (var copy = cache.take(days + " days")) {
                copies.add(write(copy.folder(), "a", "").getParent());
            }
            Files.setLastModifiedTime(
                    copies.getLast(), FileTime.from(Instant.now().minus(Duration.ofDays(days))));
        }
        cache.makeRoom(0);
        assertEquals(List.of(true, false), copies.stream().map(Files::exists).toList());
    }
}
