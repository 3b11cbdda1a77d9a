package io.mobula.control.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.release.ThisRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    void aNewerFolderIsRefused() throws IOException {
        Files.writeString(folder.resolve("protocol"), "900\n");
        ProtocolMark.write(folder);

        var refusal = assertThrows(ConnectionException.class, () -> ProtocolMark.requireReadable(folder));
        assertEquals(ErrorCode.VERSION_MISMATCH, refusal.code());
        assertTrue(refusal.getMessage().contains("it has protocol version 900"), refusal.getMessage());
    }
}
