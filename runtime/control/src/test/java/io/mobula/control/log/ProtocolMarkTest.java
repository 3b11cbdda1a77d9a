package io.mobula.control.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.release.ThisRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProtocolMarkTest {
    @TempDir
    Path folder;

    @Test
    void anOlderFolderOpensAndGetsThisVersion() throws IOException {
        ProtocolMark.requireReadable(folder);
        Files.writeString(folder.resolve("protocol"), "7\n");
        ProtocolMark.requireReadable(folder);

        ProtocolMark.write(folder);
        assertEquals(ThisRelease.protocol() + "\n", Files.readString(folder.resolve("protocol")));
        ProtocolMark.requireReadable(folder);
    }

    @Test
    void olderLogsAreCopiedOnceAndAnUnfinishedCopyIsRepeated() throws IOException {
        Path control = folder.resolve("control");
        Path copy = folder.resolve("control.before-migration");
        List<String> kept = List.of("protocol", "raft/a/current/log_inprogress_0", "raft/a/sm/snapshot");
        for (String file : kept) put(control.resolve(file), "7");
        put(control.resolve("raft/a/segments/head"), "7");
        put(folder.resolve("control.before-migration.new/protocol"), "torn");

        ProtocolMark.write(control);
        put(control.resolve("raft/a/current/log_inprogress_0"), "8");
        ProtocolMark.write(control);

        for (String file : kept) assertEquals("7", Files.readString(copy.resolve(file)));
        assertFalse(Files.exists(copy.resolve("raft/a/segments")));
    }

    private static void put(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    @Test
    void aNewerFolderIsRefused() throws IOException {
        Files.writeString(folder.resolve("protocol"), "900\n");
        ProtocolMark.write(folder);

        var refusal = assertThrows(ConnectionException.class, () -> ProtocolMark.requireReadable(folder));
        assertEquals(ErrorCode.VERSION_MISMATCH, refusal.code());
        assertTrue(refusal.getMessage().contains("it has protocol version 900"), refusal.getMessage());
    }
}
