package io.mobula.submit;

import io.mobula.api.spi.system.Account;
import io.mobula.code.BlobUse;
import io.mobula.code.CodeStore;
import io.mobula.code.Manifest;
import io.mobula.system.FileTrees;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The folder of one submitted job: its state, its output, its class path while it runs, and its driver's working
 * directory.
 */
record JobFolder(Path path) {
    Path file() {
        return path.resolve("job.json");
    }

    Path output() {
        return path.resolve("output");
    }

    /** The driver's own working directory, which is kept with the job. */
    Path work() {
        return path.resolve("work");
    }

    Path temporary() {
        return path.resolve("tmp");
    }

    /** Makes the job's token valid (JOB-5). */
    Path credential() {
        return path.resolve("credential");
    }

    private Path lib() {
        return path.resolve("lib");
    }

    void create() throws IOException {
        for (Path folder : List.of(output(), work(), temporary(), lib())) Files.createDirectories(folder);
    }

    /**
     * Links the class path's files under their own names. The code store may delete its copies, and stack traces should
     * show the names that the user knows.
     */
    List<Path> link(Manifest code, CodeStore store) throws IOException {
        var jars = new ArrayList<Path>();
        for (Manifest.Entry entry : code.entries()) {
            try (BlobUse blob = store.use(entry.sha256())
                    .orElseThrow(() -> new IOException(entry.name() + " was removed from the code store meanwhile"))) {
                jars.add(link(blob.path(), jarName(entry.name())));
            }
        }
        return jars;
    }

    private Path link(Path blob, String name) throws IOException {
        for (int i = 0; ; i++) {
            Path jar = lib().resolve(i == 0 ? name : i + "-" + name);
            try {
                return Files.createLink(jar, blob);
            } catch (FileAlreadyExistsException sameName) {
                // Two entries from different folders may have the same name.
            } catch (IOException | UnsupportedOperationException otherFileSystem) {
                return Files.copy(blob, jar);
            }
        }
    }

    /** Reduces the name to a plain file name, so that a submitter cannot choose where this node writes. */
    private static String jarName(String name) {
        String plain = name.replaceAll("[^A-Za-z0-9._-]", "_").replaceAll("^\\.+", "_");
        return plain.endsWith(".jar") ? plain : plain + ".jar";
    }

    /** Gives an account the files that the driver needs. Links become copies, because a link shares its owner with the code store's file. */
    void giveTo(Account account, List<Path> jars) throws IOException {
        for (Path jar : jars)
            account.own(Files.move(Files.copy(jar, lib().resolve("copy")), jar, StandardCopyOption.REPLACE_EXISTING));
        for (Path own : List.of(credential(), lib(), temporary(), work())) account.own(own);
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx--x--x"));
    }

    /** Deletes the files that only a running job needs. */
    void endUse() throws IOException {
        FileTrees.delete(lib());
        FileTrees.delete(temporary());
    }

    void delete() throws IOException {
        FileTrees.delete(path);
    }

    long bytes() throws IOException {
        long bytes = 0;
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) bytes += Files.size(file);
        }
        return bytes;
    }
}
