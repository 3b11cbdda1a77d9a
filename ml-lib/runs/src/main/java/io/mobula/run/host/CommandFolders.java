package io.mobula.run.host;

import io.mobula.api.spi.system.ProcessTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The temporary folder in which all JVMs of one user run their commands. The folder of each command is named after the
 * process ids of its JVM and its watchdog.
 */
record CommandFolders(Path root) {
    private static final Pattern NAME = Pattern.compile("(\\d{1,18})-\\p{XDigit}+-(\\d{1,18})");
    private static final Duration POLL = Duration.ofMillis(20);
    private static volatile @Nullable Object knownUser;

    /** Creates the folder if it is missing. Refuses one that another user has prepared. */
    static CommandFolders ofUser() throws IOException {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
        if (!temporary.getFileSystem().supportedFileAttributeViews().contains("unix"))
            return new CommandFolders(Files.createDirectories(temporary.resolve("mobula-commands")));
        Object user = knownUser == null ? userId() : knownUser;
        knownUser = user;
        Path root = temporary.resolve("mobula-commands-" + user);
        if (isFolderOf(user, root)) return new CommandFolders(root);
        try {
            Files.createDirectory(
                    root, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (FileAlreadyExistsException taken) {
            if (!isFolderOf(user, root))
                throw new IOException(
                        "Commands run in " + root + ", which is not a folder of this user. Delete it, or set"
                                + " java.io.tmpdir to another folder",
                        taken);
        }
        return new CommandFolders(root);
    }

    private static boolean isFolderOf(Object user, Path path) throws IOException {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && user.equals(Files.getAttribute(path, "unix:uid"));
    }

    /** Asks the file system, because the user of a container may have no name. */
    private static Object userId() throws IOException {
        Path own = Files.createTempFile("mobula-user-", ".tmp");
        try {
            return Files.getAttribute(own, "unix:uid");
        } finally {
            Files.delete(own);
        }
    }

    /** The beginning of the folders of this JVM's commands. An id and the process id of the watchdog follow. */
    String prefix() {
        return root.resolve(ProcessHandle.current().pid() + "-").toString();
    }

    /** Waits for the watchdogs that have lost their JVM, so that a new attempt does not run beside the programs they kill. */
    void awaitOrphans(Duration limit) throws InterruptedException {
        long startNanos = System.nanoTime();
        for (Path folder : entries(root))
            while (hasOrphan(folder) && System.nanoTime() - startNanos < limit.toNanos()) Thread.sleep(POLL);
    }

    /** Whether the watchdog of this folder has lost its JVM, and still needs the folder. */
    static boolean hasOrphan(Path folder) {
        Matcher name = NAME.matcher(folder.getFileName().toString());
        if (!name.matches()) return false;
        long jvm = Long.parseLong(name.group(1));
        return jvm != ProcessHandle.current().pid() && isOrphan(Long.parseLong(name.group(2)), jvm);
    }

    private static boolean isOrphan(long watchdog, long jvm) {
        return ProcessHandle.of(watchdog)
                .filter(process ->
                        process.parent().filter(parent -> parent.pid() == jvm).isEmpty())
                .filter(ProcessTrees::isWatchdog)
                .isPresent();
    }

    /** The entries of a folder; none for a file or a link, or if it has vanished. */
    static List<Path> entries(Path folder) {
        if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) return List.of();
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.toList();
        } catch (IOException | UncheckedIOException vanished) {
            return List.of();
        }
    }

    /** Deletes a folder with its contents, as far as that is permitted. */
    static void delete(Path path) {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            var _ = path.toFile().setWritable(true); // package managers make their folders read-only
            entries(path).forEach(CommandFolders::delete);
        }
        try {
            Files.deleteIfExists(path);
        } catch (IOException notPermitted) {
            // The outcome of the command does not depend on it.
        }
    }
}
