package io.mobula.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.mobula.api.spi.IgnoreRules;
import io.mobula.api.spi.PrintableText;
import io.mobula.code.Blob;
import io.mobula.code.BlobFetcher;
import io.mobula.code.Sha256;
import io.mobula.core.id.ProcessId;
import io.mobula.files.proto.Change;
import io.mobula.files.proto.CommitResult;
import io.mobula.files.proto.FileEntry;
import io.mobula.files.proto.FileKind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Applies the changes of executors to the program's folder, and destroys nothing that they have not seen (FILE-4). Thread safety: any thread. */
final class ReturnedFiles {
    /** @param node its name in messages */
    record Sender(ProcessId process, String node, BlobFetcher files) {}

    private record Appender(ProcessId process, String path) {}

    private final ServedFolder folder;
    private final FolderWriter writer;
    private final Path keptFiles;
    private final String remedy;

    // Guarded by the folder.
    private long commits;

    /** The paths that an executor has made. They are not kept when one deletes them. */
    private final Set<String> madeByWork = new HashSet<>();

    /** The hash of an executor's file, all of whose lines the program's file has in another order. */
    private final Map<Appender, String> merged = new HashMap<>();

    /**
     * @param keptFiles the folder for deleted files and for the losers of conflicts
     * @param remedy says how to send withheld files
     */
    ReturnedFiles(ServedFolder folder, Path keptFiles, String remedy) {
        this.folder = folder;
        this.writer = new FolderWriter(folder.index);
        this.keptFiles = keptFiles;
        this.remedy = remedy;
    }

    CommitResult apply(Sender sender, List<Change> changes) throws IOException {
        for (Change change : changes) Entries.check(change.getAfter());
        List<FileEntry> files = changes.stream()
                .map(Change::getAfter)
                .filter(entry -> entry.getKind() == FileKind.FILE)
                .toList();
        CommitResult.Builder result = CommitResult.newBuilder();
        try (var drafts = new Drafts(keptFiles.resolveSibling(""), _ -> {})) {
            drafts.fetch(
                    files,
                    file -> folder.index.find(file.getSha256()).isPresent()
                            ? List.of(Drafts.from(folder.index), sender.files)
                            : List.of(sender.files));
            synchronized (folder) {
                commits++;
                var _ = folder.watch.news();
                files.forEach(file -> folder.watch.suspect(file.getPath())); // the kernel misses writes over NFS
                folder.refresh();
                FolderScan rules = folder.scan();
                for (Change change : changes) {
                    FileEntry after = change.getAfter();
                    if (after.getKind() == FileKind.FILE && drafts.of(after).isEmpty())
                        result.addUnread(after.getPath());
                    else if (mayReturn(after, rules))
                        tryOne(sender, change, drafts.of(after)).ifPresent(result::addConflicts);
                }
            }
        }
        return result.build();
    }

    /** Work cannot widen what the user has agreed to send. */
    private boolean mayReturn(FileEntry after, FolderScan rules) throws IOException {
        Path path = Path.of(after.getPath());
        if (path.endsWith(Consent.FILE) || path.endsWith(IgnoreRules.OWN_FILE) || Entries.isWithheld(after))
            return false;
        return Entries.travels(folder.index.entry(after.getPath()))
                || rules.choose(after.getPath(), after.getKind()) != Selection.Choice.SKIP;
    }

    /** Returns the message of a conflict. */
    private Optional<String> tryOne(Sender sender, Change change, Optional<Path> draft) throws IOException {
        try {
            return applyOne(sender, change, draft);
        } catch (IOException failure) {
            return conflict(
                    sender,
                    change.getAfter().getPath(),
                    draft,
                    "the program cannot write it: " + FileFailures.describe(failure));
        }
    }

    private Optional<String> applyOne(Sender sender, Change change, Optional<Path> draft) throws IOException {
        FileEntry after = change.getAfter();
        String path = after.getPath();
        FileEntry present = folder.index.entry(path);
        Path place = folder.index.root().resolve(path);
        folder.announce(path); // the sender must learn what has become of its change
        if (writer.isBehindLink(path) || (present.getKind() != FileKind.LINK && Files.isSymbolicLink(place)))
            return conflict(
                    sender, path, draft, "it lies behind a link that leaves the folder. Write to a real folder");
        if (!Entries.travels(present) && Files.exists(place, NOFOLLOW_LINKS)) {
            if (!isAlready(place, after, draft))
                return conflict(sender, path, draft, "the program has another version, which was not sent. " + remedy);
            folder.record(FolderIndex.plain(after));
            folder.watch.suspect(path);
        } else if (Entries.haveSameContent(present, change.getBefore())) write(sender, after, draft);
        else if (draft.isPresent() && bothHaveAppended(sender, change, draft.get())) {
            FolderWriter.append(place, draft.get(), change.getBefore().getSizeBytes());
            merged.put(new Appender(sender.process, path), after.getSha256());
        } else if (!Entries.haveSameContent(after, present) && !Entries.haveSameContent(after, change.getBefore()))
            return conflict(
                    sender,
                    path,
                    draft,
                    "it has also changed elsewhere. Give each task a file of its own, or name a scratch file in "
                            + IgnoreRules.OWN_FILE);
        return Optional.empty();
    }

    private static boolean isAlready(Path place, FileEntry after, Optional<Path> draft) throws IOException {
        return Files.isDirectory(place)
                ? after.getKind() == FileKind.FOLDER
                : draft.isPresent() && Files.isRegularFile(place) && Files.mismatch(place, draft.get()) < 0;
    }

    private void write(Sender sender, FileEntry after, Optional<Path> draft) throws IOException {
        String path = after.getPath();
        FileEntry present = folder.index.entry(path);
        if (present.getKind() == FileKind.ABSENT) madeByWork.add(path);
        if (present.getKind() == FileKind.FILE && after.getKind() != FileKind.FILE && !madeByWork.remove(path))
            keep(
                    folder.index.root().resolve(path),
                    keptFiles.resolve("deleted-" + commits).resolve(path));
        folder.record(writer.write(after, draft));
        if (draft.isPresent()) folder.holders.add(after.getSha256(), sender.process);
    }

    /** Whether both versions continue the same whole lines. Without such lines, appending looks like overwriting. */
    private boolean bothHaveAppended(Sender sender, Change change, Path draft) throws IOException {
        FileEntry before = change.getBefore();
        String path = change.getAfter().getPath();
        return before.getSizeBytes() > 0
                && before.getIdentity() == change.getAfter().getIdentity()
                && before.getIdentity() == folder.index.entry(path).getIdentity()
                && continuesLines(draft, before)
                && (before.getSha256().equals(merged.get(new Appender(sender.process, path)))
                        || continuesLines(folder.index.root().resolve(path), before));
    }

    private static boolean continuesLines(Path file, FileEntry before) throws IOException {
        if (Files.size(file) < before.getSizeBytes()) return false;
        var beginning = new Blob.InFile(file, before.getSizeBytes());
        ByteBuffer last = ByteBuffer.allocate(1);
        beginning.read(before.getSizeBytes() - 1, last);
        return last.get(0) == '\n' && Sha256.of(beginning).equals(before.getSha256());
    }

    private Optional<String> conflict(Sender sender, String path, Optional<Path> draft, String why) throws IOException {
        String message = "Work on " + sender.node + " has changed " + path + ", but " + why;
        if (draft.isEmpty()) return Optional.of(PrintableText.of(message));
        Path kept = keptFiles.resolve("conflict-" + commits).resolve(path);
        keep(draft.get(), kept);
        return Optional.of(PrintableText.of(message + ". The node's version is kept as " + kept));
    }

    private static void keep(Path file, Path kept) throws IOException {
        Files.createDirectories(kept.resolveSibling(""));
        Files.move(file, kept);
    }
}
