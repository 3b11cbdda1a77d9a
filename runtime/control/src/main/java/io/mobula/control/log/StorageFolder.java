package io.mobula.control.log;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.StartException;
import io.mobula.api.spi.AtomicFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder of one replica. It stores the ids of the cluster and the replica, and holds a lock that keeps a second process out.
 *
 * <p>If a folder is emptied, the next replica in it gets a new id: a replica that has forgotten its votes must not vote again under its old id.
 */
public final class StorageFolder implements AutoCloseable {
    private static final String IDENTITY = "cluster.id";
    static final String LOCK = "in-use.lock";
    private static final String FOUNDER = "founder";
    private static final Pattern FORMAT =
            Pattern.compile("cluster=([0-9a-f-]{36})\nreplica=((?:[A-Za-z0-9._-]{1,64}/)?[0-9a-f-]{36})\n");

    private final Path folder;
    private final Identity identity;
    private final FileChannel lock;

    private StorageFolder(Path folder, Identity identity, FileChannel lock) {
        this.folder = folder;
        this.identity = identity;
        this.lock = lock;
    }

    /**
     * The cluster and the replica that a folder belongs to.
     *
     * @param replica unique id; begins with the name of the node that the replica was created for, if that was known
     */
    public record Identity(UUID cluster, String replica) {}

    /** Creates the folder of a new replica. Fails if the folder is not empty. */
    public static Identity create(Path folder, UUID cluster, String node) {
        try {
            Files.createDirectories(folder);
            if (!isEmpty(folder)) {
                throw invalid(
                        folder,
                        "a new cluster needs an empty folder, and this one has files",
                        "Choose another folder, or start the cluster that is in this one");
            }
            var identity = new Identity(cluster, node + "/" + UUID.randomUUID());
            String text = "cluster=" + identity.cluster() + "\nreplica=" + identity.replica() + "\n";
            AtomicFile.at(folder.resolve(IDENTITY)).durable().write(text);
            return identity;
        } catch (IOException e) {
            throw unreadable(folder, e);
        }
    }

    public static boolean exists(Path folder) {
        return Files.exists(folder.resolve(IDENTITY));
    }

    /** Moves the files of a removed replica to a folder beside this one, so that a new replica can use this folder. Returns the new place. */
    public static Path retire(Path folder) {
        Path aside = folder.resolveSibling(
                folder.getFileName() + ".removed-" + uuid(read(folder).replica()));
        try {
            AtomicFile.rename(folder, aside);
            return aside;
        } catch (IOException e) {
            throw unreadable(folder, e);
        }
    }

    private static String uuid(String replica) {
        return replica.substring(replica.indexOf('/') + 1);
    }

    /** True if this replica has a log, or was told to begin one. */
    public boolean isFormed() {
        return Files.exists(folder.resolve("raft")) || isFounder();
    }

    /** True if this replica was told to begin the cluster's log. */
    public boolean isFounder() {
        return Files.exists(folder.resolve(FOUNDER));
    }

    /** Records on disk that this replica begins the cluster's log. */
    public void found() {
        try {
            AtomicFile.at(folder.resolve(FOUNDER)).durable().write("");
        } catch (IOException e) {
            throw unreadable(folder, e);
        }
    }

    /** Locks the folder for this process until {@link #close}. */
    public static StorageFolder open(Path folder) {
        Identity identity = read(folder);
        try {
            FileChannel channel = FileChannel.open(
                    folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            if (!tryLock(channel)) {
                String holder = holder(channel);
                channel.close();
                throw new StartException(
                        ErrorCode.DATA_DIR_IN_USE,
                        "The control log in " + folder + " cannot be opened: process " + holder
                                + " is using it. Stop that process, or configure another folder for this one.",
                        null);
            }
            channel.truncate(0);
            channel.write(
                    ByteBuffer.wrap(Long.toString(ProcessHandle.current().pid()).getBytes(StandardCharsets.US_ASCII)));
            return new StorageFolder(folder, identity, channel);
        } catch (IOException e) {
            throw unreadable(folder, e);
        }
    }

    public Path path() {
        return folder;
    }

    public Identity identity() {
        return identity;
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw unreadable(folder, e);
        }
    }

    private static Identity read(Path folder) {
        try {
            Path file = folder.resolve(IDENTITY);
            if (!Files.exists(file)) {
                if (!Files.isDirectory(folder) || isEmpty(folder)) {
                    throw invalid(folder, "the folder has no cluster", "Create a cluster with `mobula cluster init`");
                }
                throw invalid(
                        folder, "the folder has files that do not belong to a control log", "Choose another folder");
            }
            Matcher matcher = FORMAT.matcher(Files.readString(file));
            if (!matcher.matches()) {
                throw invalid(folder, "its file " + IDENTITY + " is damaged", "Restore that file from a backup");
            }
            return new Identity(UUID.fromString(matcher.group(1)), matcher.group(2));
        } catch (IOException e) {
            throw unreadable(folder, e);
        }
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            FileLock taken = channel.tryLock();
            return taken != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    private static String holder(FileChannel channel) throws IOException {
        var bytes = ByteBuffer.allocate(20);
        channel.read(bytes, 0);
        String pid = new String(bytes.array(), 0, bytes.position(), StandardCharsets.US_ASCII);
        return pid.isEmpty() ? "(unknown)" : pid;
    }

    private static boolean isEmpty(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file ->
                            !List.of("lost+found").contains(file.getFileName().toString()))
                    .findAny()
                    .isEmpty();
        }
    }

    private static StartException invalid(Path folder, String cause, String remedy) {
        String message = "The control log in " + folder + " cannot be opened: " + cause + ". " + remedy + ".";
        return new StartException(ErrorCode.CONFIG_INVALID, message, null);
    }

    static StartException unreadable(Path folder, Exception cause) {
        String message = "The control log in " + folder + " cannot be opened: " + cause
                + ". Check that the folder exists and that this user may read and write it.";
        return new StartException(ErrorCode.CONFIG_INVALID, message, cause);
    }
}
