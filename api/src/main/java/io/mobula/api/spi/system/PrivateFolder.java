package io.mobula.api.spi.system;

import static java.nio.file.attribute.PosixFilePermission.OWNER_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OWNER_READ;
import static java.nio.file.attribute.PosixFilePermission.OWNER_WRITE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;

/** Closes the folders in which Mobula stores data to the other accounts of the machine. */
public final class PrivateFolder {
    private static final Set<PosixFilePermission> OF_OWNER = Set.of(OWNER_READ, OWNER_WRITE, OWNER_EXECUTE);

    private PrivateFolder() {}

    /**
     * Creates the folder and its missing parents with mode 0700, or closes the folder if it exists. A folder keeps its
     * mode if it belongs to another account, or if all accounts may write it, as they may {@code /tmp}. A failure is
     * left to the code that writes into the folder, which can name the remedy.
     */
    public static Path ensure(Path folder) {
        try {
            if (!Files.isDirectory(folder))
                Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(OF_OWNER));
            var mode = new HashSet<>(Files.getPosixFilePermissions(folder));
            if (!mode.contains(PosixFilePermission.OTHERS_WRITE) && mode.retainAll(OF_OWNER))
                Files.setPosixFilePermissions(folder, mode);
            return folder;
        } catch (IOException | UnsupportedOperationException notOurs) {
            return folder;
        }
    }
}
