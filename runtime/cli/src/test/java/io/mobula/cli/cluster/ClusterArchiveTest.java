package io.mobula.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterArchiveTest {
    private static final List<String> SAVED =
            List.of("control/raft/group/current/log_0-1", "control/raft/group/sm/term-1-index-2/head", "durable/value");
    private static final List<String> LEFT_OUT =
            List.of("control/raft/group/segments/head", "spill/object", "control/in-use.lock");

    @TempDir
    Path temp;

    private ClusterFolder source;
    private ClusterFolder restored;
    private Path archive;

    @BeforeEach
    void createCluster() throws IOException {
        source = new ClusterFolder(temp.resolve("source"));
        restored = new ClusterFolder(temp.resolve("restored"));
        archive = temp.resolve("backup.zip");
        source.initialise();
        for (List<String> names : List.of(SAVED, LEFT_OUT))
            for (String name : names) {
                Path file = source.nodeData("node-1").resolve(name);
                Files.createDirectories(file.getParent());
                Files.writeString(file, name);
            }
        Files.writeString(source.nodeConf("node-1"), "include \"../cluster.conf\"\nmobula.node.data-dir = node-1\n");
    }

    private static void assertRefused(String reason, Runnable command) {
        String message = assertThrows(CommandFailed.class, command::run).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void restoresTheDurableDataAndKeepsSecretsPrivate() throws IOException {
        ClusterArchive.backup(source, archive);
        ClusterArchive.restore(archive, restored);

        for (String name : SAVED)
            assertEquals(name, Files.readString(restored.nodeData("node-1").resolve(name)));
        for (String name : LEFT_OUT)
            assertFalse(Files.exists(restored.nodeData("node-1").resolve(name)), name);
        assertEquals(Files.readString(source.token()), Files.readString(restored.token()));
        for (Path secret : List.of(archive, restored.token()))
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)));
    }

    @Test
    void restoresEmptyFolders() throws IOException {
        String empty = "control/raft/group/sm";
        Files.createDirectories(source.nodeData("node-1").resolve(empty));

        ClusterArchive.backup(source, archive);
        ClusterArchive.restore(archive, restored);

        assertTrue(Files.isDirectory(restored.nodeData("node-1").resolve(empty)));
    }

    @Test
    void overwritesNothing() {
        ClusterArchive.backup(source, archive);

        assertRefused("already exists", () -> ClusterArchive.backup(source, archive));
        assertRefused("already contains a cluster", () -> ClusterArchive.restore(archive, source));
    }

    @Test
    void refusesAnIncompleteBackup() throws IOException {
        Files.writeString(
                source.conf(),
                "mobula.durable.folder = \"" + temp.resolve("elsewhere") + "\"\n",
                StandardOpenOption.APPEND);

        assertRefused("elsewhere", () -> ClusterArchive.backup(source, archive));
        assertRefused("has no cluster", () -> ClusterArchive.backup(restored, archive));
    }

    @Test
    void aDamagedBackupLeavesNothingBehind() throws IOException {
        ClusterArchive.backup(source, archive);
        byte[] bytes = Files.readAllBytes(archive);
        byte[] cut = Arrays.copyOf(bytes, bytes.length / 2);
        Arrays.fill(bytes, 100, 120, (byte) 0);

        for (byte[] damaged : List.of(cut, bytes)) {
            Files.write(archive, damaged);
            assertRefused("is damaged", () -> ClusterArchive.restore(archive, restored));
        }
        assertEquals(0, restored.dir().toFile().list().length);
    }
}
