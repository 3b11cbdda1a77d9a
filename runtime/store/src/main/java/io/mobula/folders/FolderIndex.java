package io.mobula.folders;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import io.mobula.api.spi.AtomicFile;
import io.mobula.code.Blob;
import io.mobula.code.BlobSource;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.folders.proto.IndexedFile;
import io.mobula.folders.proto.SavedIndex;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.TreeSet;

/** The entries of a folder when it was last compared with its peer. Serves the files by their hashes. Thread safety: any thread. */
final class FolderIndex implements BlobSource {
    private static final int MIN_REWRITTEN_ENTRIES = 1_000;

    private final Path root;
    private final Map<String, IndexedFile> byPath = new HashMap<>();

    /** Empty until an inner folder is asked for, which most starts never do. */
    private final NavigableSet<String> sorted = new TreeSet<>();

    /** Empty until a file is asked for. */
    private final Map<String, SequencedSet<String>> pathsByHash = new HashMap<>();

    /** The entries that differ from those in the index's file. */
    private final Map<String, IndexedFile> unsaved = new HashMap<>();

    /** The number of entries in that file, with the replaced ones. Empty if it must be written anew. */
    private OptionalLong savedEntries = OptionalLong.empty();

    private long programVersion;
    private long savedVersion;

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
        if (savedEntries.isPresent() && !file.equals(before)) unsaved.put(path, file);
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

    synchronized List<FileEntry> entries() {
        return byPath.values().stream().map(IndexedFile::getEntry).toList();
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

    /** The last version that a copy has fetched from its program. */
    synchronized long programVersion() {
        return programVersion;
    }

    synchronized void setProgramVersion(long version) {
        programVersion = version;
    }

    /** Like {@link #read(Path)}, but the index of another folder counts as empty. */
    static FolderIndex read(Path file, Path root) {
        FolderIndex saved = read(file);
        return saved.root.equals(root) ? saved : new FolderIndex(root);
    }

    /** An entry counts only while its file looks as it says. So a missing or damaged part can be left out. */
    static FolderIndex read(Path file) {
        var index = new FolderIndex(file);
        try {
            CodedInputStream in = CodedInputStream.newInstance(Files.readAllBytes(file));
            long entries = 0;
            for (boolean isFirst = true; !in.isAtEnd(); isFirst = false) {
                SavedIndex part = in.readMessage(SavedIndex.parser(), ExtensionRegistryLite.getEmptyRegistry());
                if (isFirst) index = new FolderIndex(Path.of(part.getFolder()));
                part.getFilesList().forEach(index::put);
                index.programVersion = index.savedVersion = part.getProgramVersion();
                entries += 1 + part.getFilesCount();
            }
            if (entries > 0) index.savedEntries = OptionalLong.of(entries);
        } catch (IOException | InvalidPathException unusable) {
            // The next save replaces the file.
        }
        return index;
    }

    /** Appends the changes to the file from which this index was read, or writes it anew when half of it is outdated. */
    synchronized void save(Path file) throws IOException {
        long entries = savedEntries.orElse(Long.MAX_VALUE);
        SavedIndex.Builder part =
                SavedIndex.newBuilder().setFolder(root.toString()).setProgramVersion(programVersion);
        savedEntries = OptionalLong.empty(); // a failure may leave half of a part
        if (entries > 2L * byPath.size() + MIN_REWRITTEN_ENTRIES || !Files.exists(file)) {
            AtomicFile.shared(file).write(part.addAllFiles(byPath.values()).build()::writeDelimitedTo);
            entries = byPath.size();
        } else if (!unsaved.isEmpty() || programVersion != savedVersion) {
            var bytes = new ByteArrayOutputStream();
            part.addAllFiles(unsaved.values()).build().writeDelimitedTo(bytes);
            Files.write(file, bytes.toByteArray(), StandardOpenOption.APPEND);
            entries += 1 + unsaved.size();
        }
        savedEntries = OptionalLong.of(entries);
        savedVersion = programVersion;
        unsaved.clear();
    }
}
