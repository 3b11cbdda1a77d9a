package io.mobula.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.discovery.SupervisorLock;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterFolderTest {
    @TempDir
    private Path dir;

    @Test
    void theTokenIsReadableByItsOwnerAlone() throws IOException {
        ClusterFolder folder = new ClusterFolder(dir.resolve("deep/c"));
        folder.initialise();

        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.token())));
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.dir())));
        assertTrue(Tokens.read(folder.token()).matches("[A-Za-z0-9_-]{43}"));
    }

    @Test
    void aClusterIsNeverOverwritten() throws IOException {
        ClusterFolder folder = new ClusterFolder(dir);
        folder.initialise();
        String conf = Files.readString(folder.conf());

        CommandFailed refused = assertThrows(CommandFailed.class, folder::initialise);
        assertTrue(refused.getMessage().startsWith(dir + " already contains a cluster."), refused.getMessage());
        assertEquals(conf, Files.readString(folder.conf()));
    }

    @Test
    void settingsThatWereWrittenBeforeTheFirstStartAreNoCluster() throws IOException {
        ClusterFolder folder = new ClusterFolder(dir);
        Files.writeString(folder.conf(), "mobula.api.port = off");
        CommandFailed refused = assertThrows(CommandFailed.class, folder::initialiseIfNew);
        assertTrue(refused.getMessage().contains("mobula cluster init"), refused.getMessage());

        Files.delete(folder.conf());
        folder.initialiseIfNew();
        String token = Tokens.read(folder.token());
        folder.initialiseIfNew();
        assertEquals(token, Tokens.read(folder.token()));
    }

    @Test
    void twoClustersShareNeitherIdNorToken() {
        ClusterFolder one = new ClusterFolder(dir.resolve("1"));
        ClusterFolder two = new ClusterFolder(dir.resolve("2"));
        assertNotEquals(one.initialise(), two.initialise());
        assertNotEquals(Tokens.read(one.token()), Tokens.read(two.token()));
    }

    @Test
    void aClusterKeepsItsSize() throws IOException {
        ClusterFolder folder = new ClusterFolder(dir);
        assertEquals(OptionalInt.empty(), folder.size());
        Files.createDirectories(folder.nodes());
        for (String node : List.of("node-1", "node-2")) Files.writeString(folder.nodeConf(node), "");
        assertEquals(OptionalInt.of(2), folder.size(), "a folder in which no size was written down");
        folder.rememberSize(1);
        assertEquals(OptionalInt.of(1), folder.size());
    }

    @Test
    void aStartKeepsTheOptionsOfTheLastOneUnlessItGivesOrUnsetsThem() {
        var last = new LastOptions(new ClusterFolder(dir));
        assertEquals(List.of(), last.keptSettings(List.of(), List.of()));
        last.save(OptionalDouble.of(1.5), List.of("mobula.api.tls = off", "api.port=7000", "node.port=7001"));
        assertEquals(List.of("mobula.api.tls = off"), last.keptSettings(List.of("api.port=7002"), List.of()));
        assertEquals(List.of("api.port=7000"), last.keptSettings(List.of(), List.of("api.tls")));
        assertEquals(OptionalDouble.of(1.5), last.keptCpus(List.of()));
        assertEquals(OptionalDouble.empty(), last.keptCpus(List.of("cpus")));
        assertEquals(Optional.empty(), last.warning(List.of(), List.of()));
    }

    @Test
    void aSettingThatMayHoldAPasswordIsNotSavedAndTheNextStartNamesIt() throws IOException {
        var last = new LastOptions(new ClusterFolder(dir));
        last.save(OptionalDouble.empty(), List.of("traces.otlp-endpoint=https://me:word@collector/v1"));
        assertFalse(Files.readString(dir.resolve("last-overrides")).contains("word"));
        assertEquals(List.of(), last.keptSettings(List.of(), List.of()));
        String warning = last.warning(List.of(), List.of()).orElseThrow();
        assertTrue(warning.contains("--set for traces.otlp-endpoint,"), warning);
    }

    @Test
    void aLockIsHeldUntilItIsClosed() {
        ClusterFolder folder = new ClusterFolder(dir);
        assertEquals(false, SupervisorLock.isHeld(folder));
        SupervisorLock.tryTake(folder).orElseThrow().close();
        assertEquals(false, SupervisorLock.isHeld(folder));
    }
}
