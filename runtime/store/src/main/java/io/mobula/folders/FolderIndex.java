package io.mobula.folders;

import io.mobula.api.spi.AtomicFile;
import io.mobula.code.Blob;
import io.mobula.code.BlobSource;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.folders.proto.IndexedFile;
import io.mobula.folders.proto.SavedIndex;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/** The entries of a folder when it was last compared with its peer. Serves the files by their hashes. Thread safety: any thread. */
final class FolderIndex implements BlobSource {
    private static final int MIN_APPENDED_BYTES = 100 << 10;

    private final Path root;
    private final IndexPart[] parts = new IndexPart[IndexPart.COUNT];

    /** Empty until an inner folder is asked for, which most starts never do. */
    private final NavigableSet<String> sorted = new TreeSet<>();

    /** Empty until a file is asked for. */
    private final Map<String, SequencedSet<String>> pathsByHash = new HashMap<>();

    /** The entries that differ from those in the index's file. */
    private final Map<String, IndexedFile> unsaved = new HashMap<>();

    /** The bytes that may be appended to that file before it is written anew. Empty if it must be written anew. */
    private OptionalLong roomBytes = OptionalLong.empty();

    private long programVersion;
    private long savedVersion;

    FolderIndex(Path root) {
        this.root = root;
        Arrays.setAll(parts, _ -> new IndexPart());
    }

    Path root() {
        return root;
    }

    private IndexPart partOf(String path) {
        return parts[IndexPart.numberOf(path)];
    }

    synchronized IndexedFile get(String path) {
        IndexedFile known = partOf(path).get(path);
        return known != null ? known : plain(Entries.absent(path));
    }

    static IndexedFile plain(FileEntry entry) {
        return IndexedFile.newBuilder().setEntry(entry).build();
    }

    FileEntry entry(String path) {
        return get(path).getEntry();
    }

    synchronized FileKind kind(String path) {
        IndexedFile known = partOf(path).get(path);
        return known == null ? FileKind.ABSENT : known.getEntry().getKind();
    }

    synchronized boolean has(IndexedFile file) {
        IndexedFile known =
                partOf(file.getEntry().getPath()).get(file.getEntry().getPath());
        return known == null ? file.getEntry().getKind() == FileKind.ABSENT : known.equals(file);
    }

    synchronized void put(IndexedFile file) {
        FileEntry entry = file.getEntry();
        String path = entry.getPath();
        IndexedFile before = partOf(path).put(file);
        if (roomBytes.isPresent() && !file.equals(before)) unsaved.put(path, file);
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

    synchronized List<Long> digests() {
        return Arrays.stream(parts).map(IndexPart::digest).toList();
    }

    synchronized List<String> pathsOfPart(int number) {
        return parts[number].all().stream().map(one -> one.getEntry().getPath()).toList();
    }

    /** The paths of all folders, also of the top. This decodes no part. */
    synchronized List<String> folders() {
        var paths = new ArrayList<>(List.of(""));
        for (IndexPart part : parts)
            for (IndexedFile one : part.others())
                if (one.getEntry().getKind() == FileKind.FOLDER)
                    paths.add(one.getEntry().getPath());
        return paths;
    }

    /** The paths within a folder, at any depth. */
    synchronized List<String> below(String folder) {
        if (folder.isEmpty()) {
            var all = new ArrayList<String>();
            for (IndexPart part : parts)
                for (IndexedFile one : part.all()) all.add(one.getEntry().getPath());
            return all;
        }
        if (sorted.isEmpty()) sorted.addAll(below(""));
        char afterSlash = '/' + 1;
        return List.copyOf(sorted.subSet(folder + '/', folder + afterSlash));
    }

    /** The file may have changed since, so a reader must check its bytes. */
    @Override
    public synchronized Optional<Blob> find(String sha256) {
        if (pathsByHash.isEmpty()) for (IndexPart part : parts) part.all().forEach(file -> addHash(file.getEntry()));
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

    /** Whether its file has had no damage, and all changes. */
    synchronized boolean isSaved() {
        return roomBytes.isPresent() && unsaved.isEmpty();
    }

    /** Like {@link #read(Path)}, but the index of another folder counts as empty. */
    static FolderIndex read(Path file, Path root) {
        FolderIndex saved = read(file);
        return saved.root.equals(root) ? saved : new FolderIndex(root);
    }

    /** An entry counts only while its file looks as it says. So a missing or damaged record can be left out. */
    static FolderIndex read(Path file) {
        var index = new FolderIndex(file);
        try {
            ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file));
            SavedIndex record = next(in);
            int firstBytes = in.position();
            index = new FolderIndex(Path.of(record.getFolder()));
            for (int i = 0; i < IndexPart.COUNT; i++) index.parts[i] = new IndexPart(record.getParts(i));
            index.programVersion = record.getProgramVersion();
            while (in.hasRemaining()) {
                record = next(in);
                record.getFilesList().forEach(index::put);
                index.programVersion = record.getProgramVersion();
            }
            index.savedVersion = index.programVersion;
            index.roomBytes = OptionalLong.of(roomAfter(firstBytes) - (in.position() - firstBytes));
        } catch (IOException | BufferUnderflowException | IndexOutOfBoundsException unusable) {
            // The next save replaces the file.
        }
        return index;
    }

    private static long roomAfter(int firstBytes) {
        return firstBytes / 8L + MIN_APPENDED_BYTES;
    }

    /** Each record follows its length and its checksum. */
    private static SavedIndex next(ByteBuffer in) throws IOException {
        int length = in.getInt();
        int expected = in.getInt();
        ByteBuffer record = in.slice(in.position(), length);
        in.position(in.position() + length);
        if (checksum(record.duplicate()) != expected) throw new IOException("the index is damaged");
        return SavedIndex.parseFrom(record);
    }

    private static byte[] framed(SavedIndex.Builder record) {
        byte[] bytes = record.build().toByteArray();
        return ByteBuffer.allocate(2 * Integer.BYTES + bytes.length)
                .putInt(bytes.length)
                .putInt(checksum(ByteBuffer.wrap(bytes)))
                .put(bytes)
                .array();
    }

    private static int checksum(ByteBuffer bytes) {
        var checksum = new CRC32C();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }

    /** Appends the changes to the file from which this index was read. From time to time, it writes the file anew. */
    synchronized void save(Path file) throws IOException {
        if (isSaved() && programVersion == savedVersion) return;
        long room = roomBytes.orElse(0);
        roomBytes = OptionalLong.empty(); // a failure may leave half of a record
        SavedIndex.Builder record = SavedIndex.newBuilder().setProgramVersion(programVersion);
        byte[] changes = framed(record.clone().addAllFiles(unsaved.values()));
        if (changes.length <= room && Files.exists(file)) {
            Files.write(file, changes, StandardOpenOption.APPEND);
            room -= changes.length;
        } else {
            for (IndexPart part : parts) record.addParts(part.toSaved());
            byte[] whole = framed(record.setFolder(root.toString()));
            AtomicFile.shared(file).write(out -> out.write(whole));
            room = roomAfter(whole.length);
        }
        roomBytes = OptionalLong.of(room);
        savedVersion = programVersion;
        unsaved.clear();
    }
}
