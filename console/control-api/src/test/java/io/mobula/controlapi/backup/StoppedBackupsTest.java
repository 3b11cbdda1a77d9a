package io.mobula.controlapi.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cli.Main;
import io.mobula.cli.Services;
import io.mobula.cli.cluster.ClusterArchive;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.text.Console;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoppedBackupsTest {
    private static final String VALUE = "nodes/node-1/durable/value";

    @TempDir
    Path temp;

    private Path saved;
    private Path backups;
    private Path restored;

    @BeforeEach
    void createCluster() throws IOException {
        saved = temp.resolve("saved");
        backups = temp.resolve("backups");
        restored = temp.resolve("restored");
        var _ = new ClusterFolder(saved).initialise();
        Files.createDirectories(saved.resolve(VALUE).getParent());
        Files.writeString(saved.resolve(VALUE), "manta");
        Files.writeString(
                saved.resolve("nodes/node-1.conf"), "include \"../cluster.conf\"\nmobula.node.data-dir = node-1\n");
    }

    private static String mobula(int exitCode, Object... words) {
        var text = new StringWriter();
        String[] line = Stream.of(words).map(String::valueOf).toArray(String[]::new);
        assertEquals(exitCode, Main.run(Services.installed(), Console.plain(text, text), line), text::toString);
        return text.toString();
    }

    private Path create() {
        String printed = mobula(0, "backup", "create", backups, "--stopped", "--dir", saved);
        return Path.of(printed.lines().findFirst().orElseThrow());
    }

    private void assertRestored(Path folder) throws IOException {
        assertEquals("manta", Files.readString(folder.resolve(VALUE)));
        assertEquals(Files.readString(saved.resolve("token")), Files.readString(folder.resolve("token")));
    }

    @Test
    void aStoppedClusterIsSavedListedVerifiedAndRestored() throws IOException {
        Path file = create();

        assertTrue(mobula(0, "backup", "list", backups).contains(String.valueOf(file.getFileName())));
        assertTrue(mobula(0, "backup", "verify", backups).contains("is undamaged"));
        mobula(0, "backup", "restore", backups, "--dir", restored);
        assertRestored(restored);
    }

    @Test
    void onlyAnOptionLetsTheRestoredTriggersContinue() {
        Path file = create();
        Path resumed = temp.resolve("resumed");

        assertTrue(mobula(0, "backup", "restore", file, "--dir", restored).contains("triggers start paused"));
        mobula(0, "backup", "restore", file, "--resume-triggers", "--dir", resumed);

        assertTrue(Files.exists(new ClusterFolder(restored).pauseFile()));
        assertFalse(Files.exists(new ClusterFolder(resumed).pauseFile()));
    }

    @Test
    void aBackupMayHaveAnyName() throws IOException {
        Path monday = temp.resolve("monday.zip");
        ClusterArchive.backup(new ClusterFolder(saved), monday);
        mobula(0, "backup", "restore", monday, "--dir", restored);

        assertRestored(restored);
    }

    @Test
    void aCutFileIsReportedAsDamaged() throws IOException {
        Path file = create();
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 200));

        assertTrue(mobula(1, "backup", "verify", file).contains("is damaged"));
        assertTrue(mobula(1, "backup", "restore", backups, "--dir", restored).contains("is damaged"));
    }

    @Test
    void optionsForRunningClustersAreRefused() {
        Path file = create();

        assertTrue(mobula(2, "backup", "restore", file, "--lost-token", "--dir", restored)
                .contains("Leave out --token-file"));
        assertTrue(mobula(2, "backup", "create", backups, "--stopped", "--without-lost-values", "--dir", saved)
                .contains("either"));
        assertFalse(Files.exists(restored));
    }
}
