package io.mobula.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cli.cluster.UpgradeRequest.Backup;
import io.mobula.cli.text.Console;
import io.mobula.config.ConfigInvalidException;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class LocalUpgradeTest {
    private final StringWriter printed = new StringWriter();

    @TempDir
    private Path dir;

    private ClusterFolder folder;
    private Path value;

    @BeforeEach
    void createCluster() throws IOException {
        folder = new ClusterFolder(dir.resolve("cluster"));
        folder.initialise();
        value = Files.createDirectories(folder.nodeData("node-1").resolve("durable"))
                .resolve("value");
        Files.writeString(value, "old");
        startWithAnotherInstallation();
    }

    @Test
    void aRepeatedUpgradeKeepsTheBackupFromBeforeItsStart() throws Exception {
        Files.createFile(Files.createDirectory(folder.dir().resolve("backups")).resolve("backup1.unfinished"));
        upgrade(Backup.SAVE);
        startWithThisInstallation();
        Files.writeString(value, "half migrated");
        printed.getBuffer().setLength(0);

        upgrade(Backup.SAVE);

        assertEquals(1, backups().size());
        assertEquals("old", valueIn(backups().getFirst()));
        assertTrue(printed.toString().contains(backups().getFirst().toString()), printed.toString());
    }

    @Test
    void aClusterThatHasGoneBackGetsANewBackup() throws Exception {
        upgrade(Backup.SAVE);
        startWithThisInstallation();
        startWithAnotherInstallation();
        Files.writeString(value, "newer");

        upgrade(Backup.SAVE);

        assertEquals("old", valueIn(backups().getFirst()));
        assertEquals("newer", valueIn(backups().getLast()));
    }

    @Test
    void dataInAnotherFolderNeedsTheUsersOwnBackup() throws Exception {
        String elsewhere = "durable.folder=" + dir.resolve("elsewhere");
        assertRefused("--no-backup", () -> upgrade(Backup.SAVE, elsewhere));

        upgrade(Backup.SKIP, elsewhere);

        assertFalse(Files.exists(folder.dir().resolve("backups")));
    }

    @Test
    void settingsThatTheNodesWouldRefuseOrLackAreFoundFirst() {
        assertThrows(ConfigInvalidException.class, () -> upgrade(Backup.SAVE, "node.gone=1"));

        var last = new LastOptions(folder);
        last.save(OptionalDouble.empty(), List.of("a=1", "b=https://ada:secret@example.org"));
        assertRefused("--set for b", () -> last.allSettings(List.of(), List.of()));
        assertEquals(List.of("a=1", "b=2"), last.allSettings(List.of("b=2"), List.of()));
        assertEquals(List.of("a=1"), last.allSettings(List.of(), List.of("b")));
    }

    private void upgrade(Backup backup, String... settings) throws InterruptedException {
        var writer = new PrintWriter(printed, true);
        var console = new Console(writer, writer, Console.Styling.PLAIN, OptionalInt.empty());
        new LocalUpgrade(new UpgradeRequest(folder, List.of(settings), backup), console).stopAndBackUp();
    }

    private void startWithThisInstallation() {
        MobulaConfig base = MobulaConfig.load(ConfigSources.none().withFile(folder.conf()));
        var _ = new ClusterPlanner(folder, base).plan(1, OptionalInt.empty(), OptionalDouble.empty());
    }

    private void startWithAnotherInstallation() throws IOException {
        startWithThisInstallation();
        Path settings = folder.nodeConf("node-1");
        Files.writeString(settings, Files.readString(settings).replace(NodePlan.installationLine(), ""));
    }

    private List<Path> backups() throws IOException {
        try (Stream<Path> files = Files.list(folder.dir().resolve("backups"))) {
            return files.sorted().toList();
        }
    }

    private String valueIn(Path backup) throws IOException {
        var restored = new ClusterFolder(dir.resolve(backup.getFileName()));
        ClusterArchive.restore(backup, restored);
        return Files.readString(restored.nodeData("node-1").resolve("durable/value"));
    }

    private static void assertRefused(String text, Executable command) {
        String message = assertThrows(CommandFailed.class, command).getMessage();
        assertTrue(message.contains(text), message);
    }
}
