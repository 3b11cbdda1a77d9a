package io.mobula.bench;

import io.mobula.system.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A temporary folder on a disk. Closing it deletes the folder. */
record DiskFolder(Path path) implements AutoCloseable {
    /** File systems in which a forced write costs nothing. */
    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");

    static DiskFolder create() throws IOException {
        List<Path> parents = List.of(Path.of(System.getProperty("java.io.tmpdir")), Path.of("/var/tmp"));
        for (Path parent : parents) {
            if (Files.isWritable(parent)
                    && !IN_MEMORY.contains(Files.getFileStore(parent).type()))
                return new DiskFolder(
                        Files.createTempDirectory(parent, "mobula-bench").toAbsolutePath());
        }
        throw new IOException("None of " + parents
                + " is a writable folder on a disk. Name one with JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=FOLDER");
    }

    /** The variable that gives this folder to an embedded program. */
    Map<String, String> asMobulaFolder() {
        return Map.of("MOBULA_DIR", path.toString());
    }

    @Override
    public void close() throws IOException {
        FileTrees.delete(path);
    }
}
