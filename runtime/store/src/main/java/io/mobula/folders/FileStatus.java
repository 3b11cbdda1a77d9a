package io.mobula.folders;

import io.mobula.api.spi.ProgramFiles;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.folders.proto.IndexedFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The result of {@code stat}. */
record FileStatus(int mode, long sizeBytes, long inode, long modifiedNanos, long changedNanos) {
    static final int PERMISSIONS = 0777;
    static final int OF_OWNER = 0700;
    static final int SPECIAL_BITS = 07000;

    private static final int TYPE = 0170000;
    private static final int REGULAR = 0100000;
    private static final int DIRECTORY = 0040000;
    private static final int SYMBOLIC_LINK = 0120000;

    /** File systems record times in steps of up to this length. */
    private static final Duration CLOCK_STEP = Duration.ofSeconds(2);

    /** Empty if there is no such file. */
    static Optional<FileStatus> of(Path file, LinkOption... options) throws IOException {
        try {
            Map<String, Object> found =
                    Files.readAttributes(file, "unix:mode,size,ino,lastModifiedTime,ctime", options);
            return Optional.of(new FileStatus(
                    (Integer) found.get("mode"),
                    (Long) found.get("size"),
                    (Long) found.get("ino"),
                    ((FileTime) found.get("lastModifiedTime")).to(TimeUnit.NANOSECONDS),
                    ((FileTime) found.get("ctime")).to(TimeUnit.NANOSECONDS)));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        } catch (FileSystemException failure) {
            // A failing disk must not look like a deleted file.
            if (Files.isDirectory(file.resolveSibling("")) && !Files.isSymbolicLink(file)) throw failure;
            return Optional.empty();
        }
    }

    /** Sockets, pipes and devices count as absent. */
    FileKind kind() {
        return switch (mode & TYPE) {
            case REGULAR -> FileKind.FILE;
            case DIRECTORY -> FileKind.FOLDER;
            case SYMBOLIC_LINK -> FileKind.LINK;
            default -> FileKind.ABSENT;
        };
    }

    boolean isPlaceholder() {
        return modifiedNanos == TimeUnit.SECONDS.toNanos(ProgramFiles.PLACEHOLDER_SECONDS);
    }

    /** Whether the next change will get another time. */
    boolean isSettled() {
        return isOlderThan(CLOCK_STEP);
    }

    boolean isOlderThan(Duration age) {
        return TimeUnit.NANOSECONDS.toMillis(changedNanos) < System.currentTimeMillis() - age.toMillis();
    }

    boolean looksLike(FileEntry file) {
        return file.getSizeBytes() == sizeBytes && file.getModifiedNanos() == modifiedNanos;
    }

    boolean isAsIn(IndexedFile known) {
        return known.hasChangedNanos()
                && known.getChangedNanos() == changedNanos
                && known.getInode() == inode
                && looksLike(known.getEntry());
    }
}
