package io.mobula.control.log;

import io.mobula.api.spi.AtomicFile;
import io.mobula.system.FileTrees;
import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.slf4j.Logger;

/** Copies a replica's folder before a newer release first writes there (JRN-16). The caller has the {@link StorageFolder}. */
final class FolderCopy {
    private static final Logger LOG = LazyLogger.of(FolderCopy.class);

    /** Each start builds the journal's working folder again. Reading a lock file would release this process's lock. */
    private static final Set<String> LEFT_OUT =
            Set.of(JournalStateMachine.WORKING_FOLDER, StorageFolder.LOCK, "in_use.lock", "lost+found");

    private FolderCopy() {}

    /** The copy appears in one step, and replaces that of an earlier upgrade. A folder without a log gets none. */
    static void keep(Path folder) throws IOException {
        if (!Files.exists(folder.resolve("raft"))) return;
        Path copy = folder.resolveSibling(folder.getFileName() + ".before-migration");
        Path draft = copy.resolveSibling(copy.getFileName() + ".new");
        FileTrees.delete(draft);
        try {
            copyFolder(folder, draft, false);
            FileTrees.delete(copy);
            AtomicFile.moveDurably(draft, copy);
        } finally {
            FileTrees.delete(draft);
        }
        LOG.info("Migrating the logs in {}. Their copy {} stays until you delete it.", folder, copy);
    }

    /** @param isOfSnapshots whether the files never change, so that a hard link is enough */
    private static void copyFolder(Path from, Path to, boolean isOfSnapshots) throws IOException {
        Files.createDirectory(to);
        Files.setPosixFilePermissions(to, Files.getPosixFilePermissions(from));
        for (Path file : filesIn(from)) {
            String name = file.getFileName().toString();
            Path target = to.resolve(name);
            if (Files.isDirectory(file))
                copyFolder(file, target, isOfSnapshots || name.equals(RaftStorageDirectory.STATE_MACHINE_DIR_NAME));
            else if (isOfSnapshots) FileTrees.linkOrCopy(file, target);
            else Files.copy(file, target);
            AtomicFile.force(target);
        }
        AtomicFile.force(to);
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !LEFT_OUT.contains(file.getFileName().toString()))
                    .toList();
        }
    }
}
