package io.mobula.api.spi.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFolderTest {
    @TempDir
    private Path folder;

    @Test
    void aNewFolderIsClosedWithItsNewParents() throws IOException {
        assertEquals("rwx------", mode(PrivateFolder.ensure(folder.resolve("a/b"))));
        assertEquals("rwx------", mode(folder.resolve("a")));
    }

    @Test
    void anOpenFolderIsClosedButNotItsParent() throws IOException {
        Path inner =
                withMode(Files.createDirectory(withMode(folder, "rwxr-xr-x").resolve("runs")), "rwxrwxr-x");

        assertEquals("rwx------", mode(PrivateFolder.ensure(inner)));
        assertEquals("rwxr-xr-x", mode(folder));
    }

    @Test
    void aFolderOfAllAccountsKeepsItsMode() throws IOException {
        assertEquals("rwxrwxrwx", mode(PrivateFolder.ensure(withMode(folder, "rwxrwxrwx"))));
    }

    private static Path withMode(Path path, String mode) throws IOException {
        return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
