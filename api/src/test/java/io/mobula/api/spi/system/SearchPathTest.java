package io.mobula.api.spi.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchPathTest {
    @Test
    void skipsRelativeAndInvalidFolders(@TempDir Path folder) throws IOException {
        Path tool = Files.createFile(folder.resolve("tool"));
        assertTrue(tool.toFile().setExecutable(true));
        String skipped = Path.of("").toAbsolutePath().relativize(folder) + "::/a\0b";

        assertEquals(Optional.empty(), SearchPath.find("tool", skipped));
        assertEquals(Optional.of(tool), SearchPath.find("tool", skipped + ":" + folder));
    }
}
