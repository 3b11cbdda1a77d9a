package io.mobula.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.system.CommandFailed;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskCheckTest {
    @Test
    void onlyAFullDiskIsRefused(@TempDir Path folder) {
        DiskCheck.requireRoom(folder.resolve("not/yet"));
        DiskCheck.requireRoom(folder, 50L << 20);

        String message = String.valueOf(assertThrows(CommandFailed.class, () -> DiskCheck.requireRoom(folder, 0))
                .getMessage());
        assertTrue(message.startsWith("The disk of " + folder + " is full") && message.contains("Free space"), message);
    }
}
