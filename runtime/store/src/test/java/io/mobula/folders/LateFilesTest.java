package io.mobula.folders;

import static io.mobula.folders.SmallCluster.contents;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.JobException;
import io.mobula.api.spi.Journal;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The files of work that outlasts its program (FILE-6 and FILE-7). */
@EnabledOnOs(OS.LINUX)
class LateFilesTest {
    /** It needs two pieces. */
    private static final String LARGE = "0123456789".repeat(1 << 20);

    @TempDir
    private Path base;

    private final List<SmallCluster> programs = new ArrayList<>();
    private Path project;
    private SmallCluster first;

    @BeforeEach
    void startFirst() throws IOException {
        project = base.resolve("project");
        first = start();
    }

    private SmallCluster start() throws IOException {
        programs.add(new SmallCluster(base));
        return programs.getLast();
    }

    @AfterEach
    void close() {
        programs.forEach(SmallCluster::close);
    }

    private static void write(FileClient node, String path, String text) throws IOException {
        Files.writeString(node.workingFolder().resolve(path), text);
        node.publishResult();
    }

    private List<String> keptTexts() throws IOException {
        return contents(base.resolve("kept")).values().stream()
                .filter(text -> !text.equals("/"))
                .toList();
    }

    @Test
    void theyOutliveTheirNodeAndReachOnlyTheirJobUntilTheyAreFetched() throws IOException {
        List<FileClient> nodes = List.of(first.node(1), first.node(2));
        first.hasEnded = true;
        write(nodes.getFirst(), "small", "1");
        write(nodes.getFirst(), "large", LARGE);
        first.loseNode(1);

        nodes.getLast().awaitNewest();
        Map<String, String> written = Map.of("small", "1", "large", LARGE);
        assertTrue(written.equals(contents(nodes.getLast().workingFolder())));
        SmallCluster later = start();
        assertEquals(Map.of(), contents(later.node(3).workingFolder()));
        assertEquals(List.of("large", "small"), later.server.collect().paths());
        assertTrue(written.equals(contents(project)));
        assertEquals(List.of(), start().server.collect().paths());
    }

    @Test
    void aFileThatOnlyAKilledProgramAndALostNodeHadReachesTheNextStep() throws IOException {
        List<FileClient> nodes = List.of(first.node(1), first.node(2));
        first.startLastingWork();
        write(nodes.getFirst(), "a", "1");
        long version = nodes.getFirst().publish();
        first.hasEnded = true;
        first.loseNode(1);

        nodes.getLast().await(version);
        assertEquals(Map.of("a", "1"), contents(nodes.getLast().workingFolder()));
        Files.delete(project.resolve("a"));
        assertEquals(List.of(), start().server.collect().paths());
    }

    @Test
    void aSavedChangeDoesNotUndoALaterEditOfTheProgram() throws IOException {
        FileClient node = first.node(1);
        first.startLastingWork();
        write(node, "a", "work");
        Files.writeString(project.resolve("a"), "program");
        node.await(first.server.publish());
        first.hasEnded = true;

        node.awaitNewest();
        assertEquals(Map.of("a", "program"), contents(node.workingFolder()));
        write(node, "a", "late");
        assertEquals(List.of("a"), start().server.collect().paths());
        assertEquals(Map.of("a", "late"), contents(project));
    }

    @Test
    void fetchingFailsWhileTheNodesWithTheBytesAreDown() throws IOException {
        FileClient node = first.node(1);
        first.hasEnded = true;
        write(node, "large", LARGE);
        SmallCluster later = start();
        Path away = Files.move(later.values.folder(), base.resolve("away"));

        var failure = assertThrows(JobException.class, later.server::collect);
        assertEquals(ErrorCode.FILES_NOT_SENT, failure.code());
        assertTrue(failure.getMessage().contains("large did not arrive. Start the nodes"), failure.getMessage());
        Files.move(away, later.values.folder());
        assertEquals(List.of("large"), later.server.collect().paths());
    }

    @Test
    void anEditOfTheUserStaysAndSoDoesTheLateVersion() throws IOException {
        FileClient node = first.node(1);
        first.hasEnded = true;
        write(node, "a", "work");
        Files.writeString(project.resolve("a"), "mine");

        SmallCluster later = start();
        assertEquals(1, later.server.collect().conflicts().size());
        assertEquals(Map.of("a", "mine"), contents(project));
        assertEquals(List.of("work"), keptTexts());
        assertTrue(later.notes.getFirst().startsWith("Work on node-1 has changed a"), later.notes.toString());
    }

    @Test
    void twoWritersOfOnePathGetOneConflictAndBothVersionsComeHome() throws IOException {
        List<FileClient> nodes = List.of(first.node(1), first.node(2));
        first.hasEnded = true;
        write(nodes.getFirst(), "a", "1");

        var failure = assertThrows(JobException.class, () -> write(nodes.getLast(), "a", "2"));
        assertEquals(ErrorCode.FILE_CONFLICT, failure.code());
        nodes.getLast().awaitKnown();
        assertEquals(Map.of("a", "1"), contents(nodes.getLast().workingFolder()));
        assertEquals(List.of("a"), start().server.collect().paths());
        assertEquals(Map.of("a", "1"), contents(project));
        assertEquals(List.of("2"), keptTexts());
    }

    @Test
    void theLinesOfAllLogsArriveOnce() throws IOException {
        Files.writeString(project.resolve("log"), "start\n");
        List<FileClient> nodes = List.of(first.node(1), first.node(2));
        first.hasEnded = true;
        for (FileClient node : nodes)
            try (Writer log = Files.newBufferedWriter(node.workingFolder().resolve("log"), CREATE, APPEND)) {
                log.append("line\n").flush();
                node.publishResult();
            }
        first.endExecutors();

        assertEquals(List.of("log"), start().server.collect().paths());
        assertEquals(List.of(), start().server.collect().paths());
        assertEquals(Map.of("log", "start\nline\nline\n"), contents(project));
    }

    @Test
    void theLogOfOneNodeReachesTheOthersWhichMayReplaceIt() throws IOException {
        List<FileClient> nodes = List.of(first.node(1), first.node(2));
        first.hasEnded = true;
        try (Writer log =
                Files.newBufferedWriter(nodes.getFirst().workingFolder().resolve("log"), CREATE, APPEND)) {
            log.append("raw").flush();
            nodes.getFirst().publishResult();
        }
        nodes.getFirst().publishResult();
        nodes.getLast().awaitNewest();
        assertEquals(Map.of("log", "raw"), contents(nodes.getLast().workingFolder()));

        write(nodes.getLast(), "log", "final");
        assertEquals(List.of("log"), start().server.collect().paths());
        assertEquals(Map.of("log", "final"), contents(project));
    }

    @Test
    void aNodeCollectsThemIntoAFolderThatItHas() throws IOException {
        FileClient node = first.node(1);
        first.hasEnded = true;
        write(node, "a", "late");
        assertEquals(List.of("a"), start().node(2).collectInto(project).paths());
        assertEquals(Map.of("a", "late"), contents(project));
    }

    @Test
    void theJournalHasOneVersionOfEachFileAndNoneWhenTheJobIsOver() throws IOException {
        FileClient node = first.node(1);
        first.hasEnded = true;
        for (int round = 0; round < 3; round++) write(node, "a", round + "x".repeat(100_000));
        List<Journal.Stream> streams = first.journal.listAll("files/");
        assertEquals(1, streams.size());
        assertTrue(streams.getFirst().sizeBytes() < 101_000);

        assertEquals(List.of("a"), start().server.collect().paths());
        write(node, "a", "last");
        SmallCluster later = start();
        later.areOthersOver = true;
        assertEquals(List.of("a"), later.server.collect().paths());
        assertEquals(Map.of("a", "last"), contents(project));
        assertEquals(List.of(), later.journal.listAll("files/"));
    }

    @Test
    void aFileStaysSavedWhileARuleKeepsItFromTravelling() throws IOException {
        FileClient node = first.node(1);
        first.hasEnded = true;
        write(node, "late", "1");
        Path rule = Files.writeString(project.resolve(".mobulaignore"), "late");

        assertEquals(List.of(), start().server.collect().paths());
        Files.delete(rule);
        assertEquals(List.of("late"), start().server.collect().paths());
    }

    @Test
    void workThatStartsAfterItsProgramHasItsOwnCopyAndSettingsUntilItsJobIsOver() throws IOException {
        Files.writeString(project.resolve(Consent.FILE), "send = variables");
        Files.writeString(project.resolve("a"), "old");
        SmallCluster ended = start();
        FileClient killed = ended.node(1);
        killed.keep();
        ended.hasEnded = true;
        ended.endExecutors();
        Files.writeString(killed.workingFolder().resolve("unsaved"), "1");
        Files.writeString(project.resolve("a"), "new");
        SmallCluster later = start();
        var _ = later.node(1);

        FileClient late = ended.node(1);
        assertEquals(Map.of("PASSWORD", "hunter2"), late.variables());
        Files.copy(late.workingFolder().resolve("a"), late.workingFolder().resolve("b"));
        late.publishResult();
        ended.endExecutors();
        assertEquals(List.of("b", "unsaved"), later.server.collect().paths());
        assertEquals("old", Files.readString(project.resolve("b")));

        SmallCluster last = start();
        last.areOthersOver = true;
        assertEquals(late.workingFolder(), last.node(1).workingFolder());
        assertFalse(contents(new FileCache(base.resolve("node-1")).keptPrograms())
                .toString()
                .contains("hunter2"));
    }
}
