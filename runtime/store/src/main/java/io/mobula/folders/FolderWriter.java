package io.mobula.folders;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.WRITE;

import io.mobula.api.spi.AtomicFile;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.folders.proto.IndexedFile;
import io.mobula.system.FileTrees;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Changes a folder as another process has changed its own. The caller has checked that nothing is lost by that. */
record FolderWriter(FolderIndex index) {
    /**
     * Makes the path like the entry, and returns its new state.
     *
     * @param draft has the bytes if they differ from the present ones
     */
    IndexedFile write(FileEntry wanted, Optional<Path> draft) throws IOException {
        Path place = index.root().resolve(wanted.getPath());
        FileEntry present = index.entry(wanted.getPath());
        boolean isInTheWay = present.getKind() != wanted.getKind() || present.getKind() == FileKind.LINK;
        if (Entries.travels(present) && isInTheWay && !remove(place)) {
            if (Entries.travels(wanted)) throw new IOException("the folder " + place + " is not empty");
            return index.get(wanted.getPath());
        }
        if (Entries.travels(wanted)) makeFolder(wanted.getKind() == FileKind.FOLDER ? place : place.resolveSibling(""));
        if (wanted.getKind() == FileKind.LINK) Files.createSymbolicLink(place, Path.of(wanted.getLinkTarget()));
        return wanted.getKind() == FileKind.FILE ? writeFile(place, wanted, draft) : FolderIndex.plain(wanted);
    }

    /** Whether a link lies on the way to the path. Nothing is written through one, because it may lead anywhere. */
    boolean isBehindLink(String path) {
        for (String at = Entries.parent(path); !at.isEmpty(); at = Entries.parent(at))
            if (Files.isSymbolicLink(index.root().resolve(at))) return true;
        return false;
    }

    private static void makeFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) Files.createDirectories(folder);
    }

    /** Returns false for a folder with files that the other side has not seen. */
    private static boolean remove(Path place) throws IOException {
        if (Files.isDirectory(place, NOFOLLOW_LINKS)) FileTrees.delete(place.resolve("__pycache__"));
        try {
            Files.deleteIfExists(place);
            return true;
        } catch (DirectoryNotEmptyException stays) {
            return false;
        }
    }

    /** A file that was written in place is written in place here too, because a process may have it open (FILE-3). */
    private IndexedFile writeFile(Path place, FileEntry wanted, Optional<Path> draft) throws IOException {
        FileEntry present = index.entry(wanted.getPath());
        boolean isReplaced = draft.isPresent()
                && (present.getKind() != FileKind.FILE
                        || present.getIdentity() != wanted.getIdentity()
                        || !Files.isWritable(place)
                        || hasOtherNames(place));
        if (isReplaced) {
            setAttributes(draft.get(), wanted);
            move(draft.get(), place);
        } else {
            if (draft.isPresent()) overwrite(place, present.getSizeBytes(), draft.get());
            setAttributes(place, wanted);
        }
        IndexedFile.Builder file = IndexedFile.newBuilder().setEntry(wanted);
        FileStatus.of(place).ifPresent(status -> file.setInode(status.inode()).setChangedNanos(status.changedNanos()));
        return file.build();
    }

    /** A new file may have got the identity of a deleted one, and must not change that one's hard links. */
    private static boolean hasOtherNames(Path file) throws IOException {
        return (Integer) Files.getAttribute(file, "unix:nlink") > 1;
    }

    /** Writes the new end first, so that a full disk destroys nothing, and a line that is appended meanwhile stays. */
    private static void overwrite(Path place, long presentBytes, Path draft) throws IOException {
        long wantedBytes = Files.size(draft);
        append(place, draft, Math.min(presentBytes, wantedBytes));
        try (var from = FileChannel.open(draft);
                var to = FileChannel.open(place, WRITE)) {
            long end = Math.min(presentBytes, wantedBytes);
            for (long at = 0; at < end; ) at += from.transferTo(at, end - at, to);
            if (wantedBytes < presentBytes) to.truncate(wantedBytes);
        }
    }

    /** Appends the draft's bytes from this offset on. */
    static void append(Path place, Path draft, long offset) throws IOException {
        try (InputStream in = Files.newInputStream(draft);
                OutputStream out = Files.newOutputStream(place, APPEND)) {
            in.skipNBytes(offset);
            in.transferTo(out);
        }
    }

    private static void setAttributes(Path file, FileEntry wanted) throws IOException {
        Files.setLastModifiedTime(file, FileTime.from(wanted.getModifiedNanos(), TimeUnit.NANOSECONDS));
        Files.setAttribute(file, "unix:mode", wanted.getPermissions() & FileStatus.PERMISSIONS);
    }

    private static void move(Path draft, Path place) throws IOException {
        try {
            AtomicFile.rename(draft, place);
        } catch (AtomicMoveNotSupportedException otherDisk) {
            Path near = place.resolveSibling(".mobula-" + draft.getFileName());
            try {
                AtomicFile.rename(Files.copy(draft, near, COPY_ATTRIBUTES), place);
            } finally {
                Files.deleteIfExists(near);
            }
        }
    }
}
