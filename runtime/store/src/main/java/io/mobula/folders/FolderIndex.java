package io.mobula.folders;

import io.mobula.api.spi.AtomicFile;
import io.mobula.code.Blob;
import io.mobula.code.BlobSource;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.folders.proto.IndexedFile;
import io.mobula.folders.proto.SavedIndex;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;

/** The entries of a folder when it was last compared with its peer. Serves the files by their hashes. Thread safety: any thread. */
final class FolderIndex implements BlobSource {
    private final Path root;
    private final NavigableMap<String, IndexedFile> byPath = new TreeMap<>();
    private final Map<String, SequencedSet<String>> pathsByHash = new HashMap<>();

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

    synchronized void put(IndexedFile file) {
        FileEntry entry = file.getEntry();
        String path = entry.getPath();
        IndexedFile before = entry.getKind() == FileKind.ABSENT ? byPath.remove(path) : byPath.put(path, file);
        if (before != null)
            pathsByHash.computeIfPresent(
                    before.getEntry().getSha256(), (_, paths) -> paths.remove(path) && paths.isEmpty() ? null : paths);
        if (entry.getKind() == FileKind.FILE)
            pathsByHash
                    .computeIfAbsent(entry.getSha256(), _ -> new LinkedHashSet<>(1))
                    .add(path);
    }

    /** The paths within a folder, at any depth. */
    synchronized List<String> below(String folder) {
        char afterSlash = '/' + 1;
        return List.copyOf((folder.isEmpty() ? byPath : byPath.subMap(folder + '/', folder + afterSlash)).keySet());
    }

    /** The file may have changed since, so a reader must check the hash. */
    @Override
    public synchronized Optional<Blob> find(String sha256) {
        return Optional.ofNullable(pathsByHash.get(sha256))
                .map(SequencedSet::getFirst)
                .map(path -> new Blob.InFile(root.resolve(path), entry(path).getSizeBytes()));
    }

    /** A saved index only spares hashing and fetching, so a missing or damaged one counts as empty. */
    static FolderIndex read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            SavedIndex saved = SavedIndex.parseFrom(in);
            var index = new FolderIndex(Path.of(saved.getFolder()));
            saved.getFilesList().forEach(index::put);
            return index;
        } catch (IOException unusable) {
            return new FolderIndex(file);
        }
    }

    synchronized void save(Path file) throws IOException {
        SavedIndex saved = SavedIndex.newBuilder()
                .setFolder(root.toString())
                .addAllFiles(byPath.values())
                .build();
        AtomicFile.shared(file).write(saved::writeTo);
    }
}
