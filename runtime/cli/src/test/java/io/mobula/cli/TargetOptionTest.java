package io.mobula.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class TargetOptionTest {
    @TempDir
    private Path dir;

    private TargetOption option() throws IOException {
        Files.writeString(dir.resolve("token"), "secret\n");
        return CommandLine.populateCommand(new TargetOption(), "--dir", dir.toString());
    }

    @Test
    void findsTheNodeOfThisMachineByItsSettings() throws IOException {
        Files.writeString(
                dir.resolve("node.conf"), "mobula { profile = lan, node.host = left.example, tls.mode = off }");
        assertEquals("left.example:7400", option().target().address());
    }

    @Test
    void aFolderWithTheFilesOfAClusterElsewhereAsksForAnAddress() throws IOException {
        Files.createFile(Files.createDirectory(dir.resolve("tls")).resolve("ca.crt"));
        String message = assertThrows(CommandFailed.class, option()::target).getMessage();
        assertTrue(message.contains("MOBULA_ADDRESS"), message);
        assertFalse(message.contains("cluster up"), message);
    }
}
