package io.mobula.folders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.code.Sha256;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.system.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * The files of a copy to which work appends. Their new bytes are added to those of other machines (FILE-4).
 *
 * <p>The bytes alone cannot tell that: two tasks that write the same new file want it once. The kernel tells it only while
 * the file is open. For a closed file, there is a Python worker's note (see {@code appends.py}), and the name.
 *
 * <p>One thread at a time may use it.
 */
final class KnownLogs {
    private final Path root;
    private final Path notes;
    private final Set<String> seenOpen = new HashSet<>();

    /** Forgets the notes of earlier programs. */
    KnownLogs(Path root) throws IOException {
        this.root = root;
        notes = root.resolveSibling("appends");
        FileTrees.delete(notes);
        Files.createDirectory(notes);
    }

    /** Asks the kernel about these files. */
    void inspect(Collection<String> paths) {
        var open = new OpenFiles(root);
        for (String path : paths) if (!seenOpen.contains(path) && open.isAppended(path)) seenOpen.add(path);
    }

    /** Whether a process was seen to keep the file open for appending. */
    boolean isKeptOpen(String path) {
        return seenOpen.contains(path);
    }

    /** Whether the bytes that follow this state of a file are appended ones. */
    boolean isLog(FileEntry state) throws IOException {
        String path = state.getPath();
        return isKeptOpen(path) || path.endsWith(".log") || isNoted(state);
    }

    /** Whether a change has appended, if its file still begins as before. */
    boolean hasAppended(FileEntry before, FileEntry after) throws IOException {
        if (after.getKind() != FileKind.FILE) {
            seenOpen.remove(after.getPath());
            Files.deleteIfExists(noteOf(after.getPath()));
            return false;
        }
        boolean isSameFile = before.getKind() != FileKind.FILE || before.getIdentity() == after.getIdentity();
        return isKeptOpen(after.getPath()) || (isSameFile && isLog(before));
    }

    /** A note has the size at which the appending began. The bytes before that were written in another way. */
    private boolean isNoted(FileEntry state) throws IOException {
        Path note = noteOf(state.getPath());
        try {
            if (!Files.isSymbolicLink(note)) return false;
            if (Long.parseLong(Files.readSymbolicLink(note).toString()) <= state.getSizeBytes()) return true;
            Files.delete(note); // the next append makes a new one
        } catch (NoSuchFileException rewritten) {
            // The worker has opened the file in another way.
        }
        return false;
    }

    private Path noteOf(String path) {
        return notes.resolve(Sha256.of(path.getBytes(UTF_8)));
    }
}
