package io.mobula.folders;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.mobula.api.spi.IgnoreRules;
import io.mobula.folders.proto.Change;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the things on the program's machine that a node could not see when it made the changes of one commit: open files,
 * locks, and files that were not sent. One thread at a time may use it.
 */
final class Obstacles {
    static final String ONE_WRITER = "Let one actor own it, or give each task a file of its own";
    static final String IS_OPEN = "the program has it open for writing. Close it before the call";

    private final FolderIndex index;
    private final String remedy;
    private final OpenFiles open;
    private boolean deletesOpenFile;

    /** @param remedy says how to send withheld files */
    Obstacles(FolderIndex index, String remedy) {
        this.index = index;
        this.remedy = remedy;
        open = new OpenFiles(index.root());
    }

    static String notSent(String remedy) {
        return "the program has its own version, which was not sent, and the work may have needed it. To send it, name it after a ! in "
                + IgnoreRules.OWN_FILE + ". To replace it, first move it away. " + remedy;
    }

    /** The later writes to a deleted file would be lost. The other open files may belong to it, as its index or log. */
    void noteDeletions(List<Change> changes) {
        deletesOpenFile = changes.stream()
                .filter(change -> change.getAfter().getKind() == FileKind.ABSENT && !Entries.keepsContent(change))
                .anyMatch(change -> open.isWritten(change.getAfter().getPath()));
    }

    boolean isOpenForWriting(String path) {
        return open.isWritten(path);
    }

    /** Returns why the change cannot be applied. */
    Optional<String> find(Change change) throws IOException {
        String path = change.getAfter().getPath();
        if (removesFolder(change))
            return hiddenIn(path)
                    .map(hidden -> "it has deleted or moved that folder without " + hidden
                            + ", which was not sent. Delete or move it in the program"
                            + (Entries.isWithheld(index.kind(hidden)) ? ", or send it. " + remedy : ""));
        if (Entries.keepsContent(change)) return Optional.empty();
        if (deletesOpenFile && open.isWritten(path)) return Optional.of(IS_OPEN);
        return !change.getIsAppended() && isInUse(index.entry(path), change.getAfter(), open)
                ? Optional.of("the program has locked it, or has it open as a database. Close it before the call")
                : Optional.empty();
    }

    /** Whether a process of this machine relies on nobody else changing the file. A lock does not hinder a replacement. */
    static boolean isInUse(FileEntry present, FileEntry wanted, OpenFiles open) {
        String path = wanted.getPath();
        boolean isOverwritten = present.getKind() == FileKind.FILE && present.getIdentity() == wanted.getIdentity();
        return SqliteFiles.isInUse(path, open) || (isOverwritten && open.staysLocked(path));
    }

    /** A folder with another identity was made anew. */
    private static boolean removesFolder(Change change) {
        FileEntry before = change.getBefore();
        FileEntry after = change.getAfter();
        return before.getKind() == FileKind.FOLDER
                && (after.getKind() != FileKind.FOLDER || after.getIdentity() != before.getIdentity());
    }

    /** A path within the folder that no node has. */
    private Optional<String> hiddenIn(String folder) throws IOException {
        Path place = index.root().resolve(folder);
        if (!Files.isDirectory(place, NOFOLLOW_LINKS)) return Optional.empty();
        try (Stream<Path> entries = Files.list(place)) {
            for (Path entry : entries.sorted().toList()) {
                String path = Entries.child(folder, String.valueOf(entry.getFileName()));
                if (FolderWriter.isLitter(entry)) continue;
                Optional<String> hidden = Entries.travels(index.entry(path)) ? hiddenIn(path) : Optional.of(path);
                if (hidden.isPresent()) return hidden;
            }
        }
        return Optional.empty();
    }
}
