package io.mobula.data.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderDestinationTest {
    @Test
    void aFailedReplacementPutsTheOldOutputBack(@TempDir Path folder) throws IOException {
        Path output = Files.createDirectory(folder.resolve("out"));
        Path part = Files.writeString(output.resolve("part"), "old");

        assertThrows(IOException.class, () -> FolderDestination.replace(output, folder.resolve("missing")));

        assertEquals("old", Files.readString(part));
    }
}
