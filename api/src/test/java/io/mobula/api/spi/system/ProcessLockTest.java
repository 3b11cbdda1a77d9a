package io.mobula.api.spi.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessLockTest {
    @TempDir
    private Path folder;

    @Test
    void aLockHasOneHolderUnderEachSpellingOfItsFolder() throws IOException {
        Path linked = Files.createSymbolicLink(folder.resolve("link"), folder).resolve("lock");
        try (var _ = ProcessLock.tryTake(folder.resolve("lock")).orElseThrow()) {
            assertEquals(Optional.empty(), ProcessLock.tryTake(linked));
            assertTrue(ProcessLock.isHeldByThisProcess(linked));
        }
        ProcessLock.tryTake(linked).orElseThrow().close();
    }

    @Test
    void aSecondCloseLeavesTheNextHolderAlone() throws IOException {
        Path file = folder.resolve("lock");
        ProcessLock first = ProcessLock.tryTake(file).orElseThrow();
        first.close();
        try (var _ = ProcessLock.tryTake(file).orElseThrow()) {
            first.close();
            assertTrue(ProcessLock.isHeldByThisProcess(file));
        }
    }

    @Test
    void aFileThatCannotBeOpenedIsNotHeld() throws IOException {
        Path file = Files.createDirectory(folder.resolve("lock"));
        assertThrows(IOException.class, () -> ProcessLock.tryTake(file));
        assertFalse(ProcessLock.isHeldByThisProcess(file));
    }
}
