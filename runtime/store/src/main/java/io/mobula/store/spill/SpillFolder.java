package io.mobula.store.spill;

import io.mobula.api.spi.system.PrivateFolder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** A folder for spilled objects, locked for this process. Confined to the thread that writes. */
final class SpillFolder {
    static final String PREFIX = "spill-";
    private static final String LOCK = "lock";

    /** Part of the disk that stays free: a twentieth, but at most {@link #LEFT_BYTES}. */
    private static final int LEFT_PARTS = 20;

    private static final long LEFT_BYTES = 1L << 30;

    final Path path;
    private final Disk disk;
    private Optional<FileChannel> lock = Optional.empty();
    /** True once the files of an earlier process were deleted. */
    private boolean own;

    SpillFolder(Path path, Disk disk) {
        this.path = path;
        this.disk = disk;
    }

    /** Creates and locks the folder if necessary. Call it before each use, because the folder may have been deleted meanwhile. The first call deletes the files of an earlier process. */
    void open() throws IOException {
        if (lock.isPresent() && Files.isDirectory(path)) return;
        unlock();
        Files.createDirectories(PrivateFolder.ensure(path));
        FileChannel channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            FileLock held = channel.tryLock();
            if (held == null) throw new IOException("another process uses it");
            if (!own) removeLeft();
            own = true;
        } catch (OverlappingFileLockException e) {
            channel.close();
            throw new IOException("another store of this process uses it", e);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        lock = Optional.of(channel);
    }

    private void removeLeft() throws IOException {
        try (DirectoryStream<Path> left = Files.newDirectoryStream(path, PREFIX + "*")) {
            for (Path file : left) disk.delete(file);
        }
    }

    long roomBytes() throws IOException {
        Disk.Space space = disk.space(path);
        return Math.max(0, space.usable() - Math.min(LEFT_BYTES, space.total() / LEFT_PARTS));
    }

    /** Deletes the folder with all its files. */
    void close() throws IOException {
        if (lock.isEmpty()) return;
        removeLeft();
        Files.deleteIfExists(path.resolve(LOCK));
        unlock();
        Files.deleteIfExists(path);
    }

    private void unlock() throws IOException {
        if (lock.isPresent()) lock.get().close();
        lock = Optional.empty();
    }
}
