package io.mobula.folders;

import io.mobula.api.spi.AtomicFile;
import io.mobula.code.Blob;
import io.mobula.code.BlobSource;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.folders.proto.IndexedFile;
import io.mobula.folders.proto.SavedIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeSet;

/** The entries of a folder when it was last compared with its peer. Serves the files by their hashes. Thread safety: any thread. */
final class FolderIndex implements BlobSource {
    /** The time to save an entry, and that to open a file, each as the bytes that can be hashed in it. */
    private static final int COST_OF_SAVING = 500;

    private static final int COST_OF_OPENING = 10_000;

    private final Path root;
    private final Map<String, IndexedFile> byPath = new HashMap<>();

    /** Empty until an inner folder is asked for, which most starts never do. */
    private final NavigableSet<String> sorted = new TreeSet<>();

    /** Empty until a file is asked for. */
    private final Map<String, SequencedSet<String>> pathsByHash = new HashMap<>();

    private long unsavedCost;

    FolderIndex(Path root) {
        this.root = root;
    }

    Path root() {
        return root;
    }

    synchronized IndexedFile get(String path) {
        IndexedFile known = byPath.get(path);
        return known != null ? known : plain(Entries.absent(path));
    }

    static IndexedFile plain(FileEntry entry) {
        return IndexedFile.newBuilder().setEntry(entry).build();
    }

    FileEntry entry(String path) {
        return get(path).getEntry();
    }

    synchronized FileKind kind(String path) {
        return byPath.getOrDefault(path, IndexedFile.getDefaultInstance())
                .getEntry()
                .getKind();
    }

    synchronized boolean has(IndexedFile file) {
        IndexedFile known = byPath.get(file.getEntry().getPath());
        return known == null ? file.getEntry().getKind() == FileKind.ABSENT : known.equals(file);
    }

    synchronized void put(IndexedFile file) {
        FileEntry entry = file.getEntry();
        String path = entry.getPath();
        IndexedFile before = entry.getKind() == FileKind.ABSENT ? byPath.remove(path) : byPath.put(path, file);
        if (!file.equals(before)) unsavedCost += COST_OF_OPENING + entry.getSizeBytes();
        if (entry.getKind() == FileKind.ABSENT) sorted.remove(path);
        else if (!sorted.isEmpty()) sorted.add(path);
        if (pathsByHash.isEmpty()) return;
        if (before != null)
            pathsByHash.computeIfPresent(
                    before.getEntry().getSha256(), (_, paths) -> paths.remove(path) && paths.isEmpty() ? null : paths);
        addHash(entry);
    }

    private void addHash(FileEntry entry) {
        if (entry.getKind() == FileKind.FILE)
            pathsByHash
                    .computeIfAbsent(entry.getSha256(), _ -> new LinkedHashSet<>(1))
                    .add(entry.getPath());
    }

    /** The paths within a folder, at any depth. */
    synchronized List<String> below(String folder) {
        if (folder.isEmpty()) return List.copyOf(byPath.keySet());
        if (sorted.isEmpty()) sorted.addAll(byPath.keySet());
        char afterSlash = '/' + 1;
        return List.copyOf(sorted.subSet(folder + '/', folder + afterSlash));
    }

    /** The file may have changed since, so a reader must check the hash. */
    @Override
    public synchronized Optional<Blob> find(String sha256) {
        if (pathsByHash.isEmpty()) byPath.values().forEach(file -> addHash(file.getEntry()));
        return Optional.ofNullable(pathsByHash.get(sha256))
                .map(SequencedSet::getFirst)
                .map(path -> new Blob.InFile(root.resolve(path), entry(path).getSizeBytes()));
    }

    /** A saved index only spares hashing and fetching, so a missing or damaged one counts as empty. */
    static FolderIndex read(Path file) {
        try {
            SavedIndex saved = SavedIndex.parseFrom(Files.readAllBytes(file));
            var index = new FolderIndex(Path.of(saved.getFolder()));
            saved.getFilesList().forEach(one -> index.byPath.put(one.getEntry().getPath(), one));
            return index;
        } catch (IOException unusable) {
            return new FolderIndex(file);
        }
    }

    /** Whether saving takes less time than hashing the changed files again at the next start. */
    synchronized boolean isWorthSaving() {
        return unsavedCost >= (long) COST_OF_SAVING * byPath.size();
    }

    synchronized void save(Path file) throws IOException {
        SavedIndex saved = SavedIndex.newBuilder()
                .setFolder(root.toString())
                .addAllFiles(byPath.values())
                .build();
        AtomicFile.shared(file).write(saved::writeTo);
        unsavedCost = 0;
    }
}
