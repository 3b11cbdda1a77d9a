package io.mobula.folders;

import static io.mobula.folders.SmallCluster.contents;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.JobException;
import io.mobula.api.spi.ProgramFiles;
import io.mobula.system.FileTrees;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that join after a program's end, nodes that work in place, and commands that continue a run (FILE-8 to FILE-10). */
@EnabledOnOs(OS.LINUX)
class KeptProgramsTest {
    @TempDir
    private Path base;

    @AutoClose
    private SmallCluster cluster;

    private Path project;

    @BeforeEach
    void start() throws IOException {
        cluster = new SmallCluster(base);
        cluster.startLastingWork();
        project = base.resolve("project");
        Files.writeString(project.resolve("data"), "old");
    }

    private void endProgram(FileClient... nodes) throws IOException {
        for (FileClient node : nodes) node.keep();
        cluster.hasEnded = true;
    }

    private static long write(FileClient node, String path, String text) throws IOException {
        Files.writeString(node.workingFolder().resolve(path), text);
        node.publishResult();
        return node.publish();
    }

    private void fetch() throws IOException {
        try (var later = new SmallCluster(base)) {
            assertEquals(List.of(), later.server.collect().conflicts());
        }
    }

    @Test
    void theFolderOutlivesAllNodesThatHaveKnownTheProgram() throws IOException {
        FileClient first = cluster.node(1);
        Path python = Files.createDirectory(base.resolve("python"));
        Files.writeString(python.resolve("library"), "x".repeat(2 << 20));
        first.passOn(ProgramFiles.INSTALLATION, python);
        endProgram(first);
        Files.writeString(project.resolve("data"), "edited");
        Files.writeString(first.workingFolder().resolve("unfinished"), "");

        FileClient second = cluster.node(2);
        second.copyOther(ProgramFiles.INSTALLATION, base.resolve("copied"));
        assertTrue(contents(python).equals(contents(base.resolve("copied"))));
        write(second, "result", "2");
        cluster.loseNode(1);
        cluster.endExecutors();

        FileClient third = cluster.node(3);
        assertEquals(Map.of("data", "old", "result", "2"), contents(third.workingFolder()));
        assertFalse(third.offers(ProgramFiles.INSTALLATION));
        fetch();
        assertEquals(Map.of("data", "edited", "result", "2"), contents(project));
    }

    @Test
    void aNewMachineGetsNothingPrivateFromTheLaptopsNode() throws IOException {
        Files.writeString(project.resolve(".env"), "secret");
        cluster.laptop = 1;
        FileClient inPlace = cluster.nodeWithSharedDisk(1);
        assertEquals(Map.of("PASSWORD", "hunter2"), inPlace.variables());
        endProgram(inPlace);

        FileClient late = cluster.node(2);
        Files.writeString(project.resolve(".env"), "new secret");
        late.await(write(inPlace, "result", "1"));

        assertEquals(Map.of(), late.variables());
        assertEquals(List.of(".env"), late.withheld());
        assertEquals(Map.of("data", "old", "result", "1"), contents(late.workingFolder()));
        assertEquals(1, cluster.journal.listAll("files/").size());
    }

    @Test
    void nodesThatAllSeeTheFolderSaveNothing() throws IOException {
        endProgram(cluster.nodeWithSharedDisk(1));

        write(cluster.nodeWithSharedDisk(2), "result", "2");

        assertEquals(Map.of("data", "old", "result", "2"), contents(project));
        assertEquals(List.of(), cluster.journal.listAll("files/"));
    }

    @Test
    void aCopyDoesNotReplaceAnEditOfTheUserThroughANodeInPlace() throws IOException {
        FileClient inPlace = cluster.nodeWithSharedDisk(1);
        FileClient copy = cluster.node(2);
        endProgram(inPlace, copy);
        Files.writeString(project.resolve("data"), "mine");

        inPlace.await(write(copy, "data", "work"));

        assertEquals(
                ErrorCode.FILE_CONFLICT,
                assertThrows(JobException.class, inPlace::publishResult).code());
        copy.await(inPlace.publish());
        assertEquals(Map.of("data", "mine"), contents(project));
        assertEquals(Map.of("data", "mine"), contents(copy.workingFolder()));
        assertTrue(contents(base.resolve("kept")).containsValue("work"));
    }

    @Test
    void aFileThatStaysOpenInPlaceReachesTheCopies() throws IOException {
        FileClient inPlace = cluster.nodeWithSharedDisk(1);
        endProgram(inPlace, cluster.node(2));
        inPlace.publishResult();
        try (Writer table = Files.newBufferedWriter(project.resolve("data"))) {
            table.append("row").flush();
            cluster.endExecutors();

            assertEquals(Map.of("data", "row"), contents(cluster.node(2).workingFolder()));
        }
    }

    @Test
    void aCopyThatFailsIsToldFromAFolderThatNobodyHas() throws IOException {
        FileClient first = cluster.node(1);
        endProgram(first);
        cluster.beforeFetch = () -> Files.writeString(
                first.workingFolder().resolve("data"), UUID.randomUUID().toString());

        assertThrows(NotCopiedException.class, () -> cluster.node(2));
        cluster.loseNode(1);
        assertEquals(
                IOException.class,
                assertThrows(IOException.class, () -> cluster.node(3)).getClass());
    }

    /** The program ends at any step. Then nodes join, and executors restart. */
    @RepeatedTest(25)
    void eachCallSeesTheFolderOfAPlainRun(RepetitionInfo repetition) throws IOException {
        var random = new Random(repetition.getCurrentRepetition());
        var plain = new TreeMap<>(contents(project));
        var nodes = new HashMap<Integer, FileClient>();
        for (int number = 1; number <= 2; number++) nodes.put(number, join(number, repetition));
        for (FileClient node : nodes.values()) node.keep();
        long version = 0;
        for (int step = 0; step < 40; step++) {
            if (random.nextInt(6) == 0) cluster.hasEnded = true;
            if (random.nextInt(10) == 0 && cluster.hasEnded) {
                cluster.endExecutors();
                nodes.clear();
            }
            int number = 1 + random.nextInt(cluster.hasEnded ? 4 : 2);
            if (!nodes.containsKey(number)) nodes.put(number, join(number, repetition));
            FileClient node = nodes.get(number);
            node.await(version);
            assertEquals(plain, contents(node.workingFolder()), "step " + step + " on node " + number);

            String name = List.of("data", "a", "b").get(random.nextInt(3));
            if (random.nextInt(3) == 0 && plain.remove(name) != null)
                Files.delete(node.workingFolder().resolve(name));
            else {
                plain.put(name, "text " + random.nextInt(3));
                Files.writeString(node.workingFolder().resolve(name), plain.get(name));
            }
            node.publishResult();
            version = Math.max(version, node.publish());
        }
        fetch();
        assertEquals(plain, contents(project));
    }

    /** The bits of the seed say which nodes see the folder. */
    private FileClient join(int number, RepetitionInfo repetition) throws IOException {
        boolean sharesDisk = ((repetition.getCurrentRepetition() >> (number - 1)) & 1) == 1;
        return sharesDisk ? cluster.nodeWithSharedDisk(number) : cluster.node(number);
    }

    @Test
    void aLaterCommandFindsTheOfferWhileItsFolderExists() throws IOException {
        var offers = new EarlierOffers(new FileCache(base.resolve("laptop")));
        assertTrue(cluster.server.rememberFor("one"));

        FileServer.Settings again =
                offers.find("one", SmallCluster.CIPHER, _ -> {}).orElseThrow();

        assertEquals(project, again.folder().root());
        assertEquals(Map.of("PASSWORD", "hunter2"), again.offer().variables());
        assertFalse(again.folder().sendsVariables());
        assertEquals(Optional.empty(), offers.find("other", SmallCluster.CIPHER, _ -> {}));
        FileTrees.delete(project);
        assertEquals(Optional.empty(), offers.find("one", SmallCluster.CIPHER, _ -> {}));
    }
}
