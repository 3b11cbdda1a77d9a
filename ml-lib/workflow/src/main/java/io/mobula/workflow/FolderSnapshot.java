package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.AtomicFile;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.asset.AssetTexts;
import io.mobula.run.asset.VersionReport;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.Value;
import io.mobula.workflow.folder.Blobs;
import io.mobula.workflow.folder.Edits;
import io.mobula.workflow.folder.FolderPaths;
import io.mobula.workflow.folder.Index;
import io.mobula.workflow.folder.LocalFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A small handle of one version of a folder in an {@link ArtifactStore}. Equal files are stored once, and equal folders have
 * the same {@link #id}.
 *
 * {@snippet :
 * var export = w.task("export").produces("images").run(() -> FolderSnapshot.save(store, folder));
 * w.task("count", () -> export.get().files().size());
 * }
 *
 * <p>A step that returns a snapshot, or gives it to {@link AssetOutput#folder}, makes it the version of its asset. A cached
 * step runs again if a file of a snapshot that it saved or returned is gone.
 *
 * <p>Failure: each read verifies the hash, and throws {@link WorkflowException} with {@code ARTIFACT_MISSING} or
 * {@code ARTIFACT_DAMAGED}; {@link IOException} if the store does not answer.
 *
 * <p>Cost: a change, a comparison and the search for a path read an index with one line for about 256 files, and the
 * lists of the files near those paths.
 *
 * <p>Thread safety: immutable.
 */
public final class FolderSnapshot {
    /** The key of the metadata in which a version names its store. */
    static final String STORE = "folder.store";

    // Runs store these fields.
    private final ArtifactStore store;
    private final String id;
    private final long fileCount;
    private final long sizeBytes;

    private FolderSnapshot(ArtifactStore store, String id, long fileCount, long sizeBytes) {
        this.store = store;
        this.id = id;
        this.fileCount = fileCount;
        this.sizeBytes = sizeBytes;
    }

    public static FolderSnapshot empty(ArtifactStore store) {
        return new FolderSnapshot(store, Index.EMPTY_ID, 0, 0);
    }

    /** Saves all files below a folder, by the rules of {@link FolderChange#putFolder}. */
    public static FolderSnapshot save(ArtifactStore store, Path folder) throws IOException {
        return empty(store).with(change -> change.putFolder("", folder));
    }

    /** The snapshot with this {@link #id}. */
    public static FolderSnapshot open(ArtifactStore store, String id) throws IOException {
        if (!Blobs.isHash(id))
            throw new IllegalArgumentException(
                    "'" + PrintableText.of(id) + "' is not the id of a snapshot, which has 64 hexadecimal digits");
        Index index = Index.read(store.keys(), id);
        return new FolderSnapshot(store, id, index.fileCount(), index.sizeBytes());
    }

    /** The files of a version of an asset; empty if that version is not a folder. */
    public static Optional<FolderSnapshot> of(AssetVersion version) throws IOException {
        String address = version.metadata().get(STORE);
        if (address == null || !Blobs.isHash(version.version())) return Optional.empty();
        return Optional.of(open(ArtifactStore.at(address), version.version()));
    }

    /** The hash of all paths and contents, in 64 hexadecimal digits. */
    public String id() {
        return id;
    }

    public ArtifactStore store() {
        return store;
    }

    public long fileCount() {
        return fileCount;
    }

    /** The size of all files. */
    public long sizeBytes() {
        return sizeBytes;
    }

    /** All files, sorted by path. */
    public List<FolderFile> files() throws IOException {
        return files("", Integer.MAX_VALUE);
    }

    /** The first files whose paths begin with this text, such as {@code images/}, sorted by path. */
    public List<FolderFile> files(String prefix, int limit) throws IOException {
        if (limit < 1) throw new IllegalArgumentException("The limit must be at least 1, not " + limit);
        return Collections.unmodifiableList(indexToRead().files(prefix, limit));
    }

    public Optional<FolderFile> find(String path) throws IOException {
        return indexToRead().find(FolderPaths.check(path));
    }

    /** Reads a file into memory. Throws {@link NoSuchFileException} if the snapshot has none at this path. */
    public byte[] bytes(String path) throws IOException {
        return read(path, InputStream::readAllBytes);
    }

    /** Streams a file to the reader. As with {@link Artifact#read}, the hash is verified afterwards. */
    @CanIgnoreReturnValue
    public <R extends @Nullable Object> R read(String path, Artifact.Reader<R> reader) throws IOException {
        return read(existing(path), reader);
    }

    /** Writes one file to the target, and returns that. It appears, or is replaced, only when it is verified. */
    @CanIgnoreReturnValue
    public Path copyFile(String path, Path target) throws IOException {
        FolderFile file = existing(path);
        AtomicFile.shared(target).write(out -> read(file, in -> in.transferTo(out)));
        return target;
    }

    /** Writes all files into a folder that is empty or does not exist, and returns it. */
    @CanIgnoreReturnValue
    public Path copyTo(Path folder) throws IOException {
        LocalFiles.copy(store.keys(), files(), folder);
        return folder;
    }

    /** The path or URL of a file's contents, for tools that read them in place. They must not change them. */
    public String location(FolderFile file) {
        return Blobs.contents(store.keys()).location(file.sha256());
    }

    /** The files that differ in the other snapshot, sorted by path. */
    public List<FolderDifference> diff(FolderSnapshot newer) throws IOException {
        return indexToRead().diff(newer.indexToRead());
    }

    /** Saves a snapshot with these changes. This one stays as it is. */
    public FolderSnapshot with(FolderChange.Editor editor) throws IOException {
        return with(edits(editor));
    }

    Edits edits(FolderChange.Editor editor) throws IOException {
        var edits = new Edits();
        editor.edit(new FolderChange(store.keys(), index(), edits));
        return edits;
    }

    FolderSnapshot with(Edits edits) throws IOException {
        Index index = edits.applyTo(index());
        var saved = new FolderSnapshot(store, index.id(), index.fileCount(), index.sizeBytes());
        ArtifactTracker.find().ifPresent(saved::noteSaved);
        return saved;
    }

    Index index() throws IOException {
        return Index.read(store.keys(), id);
    }

    /** The store of a version that is a folder. */
    static Optional<ArtifactStore> storeOf(VersionReport report) {
        return Optional.ofNullable(report.metadata().get(STORE)).map(ArtifactStore::at);
    }

    /** Makes this snapshot the version in a report. */
    VersionReport addTo(VersionReport report) {
        String address = store.toAddress();
        if (!address.startsWith("s3://") && !Path.of(address).isAbsolute())
            throw new IllegalArgumentException("An asset cannot record the store of " + this
                    + ": readers could not open it by its address. Use a store in a folder or in S3");
        if (!AssetTexts.note(address).equals(address))
            throw new IllegalArgumentException(
                    "An asset cannot record the store of " + this
                            + ": its address has more than 500 characters, or contains a secret. Use a store at another address");
        return report.withVersion(id)
                .withMetadata(STORE, address)
                .withMetadata("folder.files", Long.toString(fileCount))
                .withMetadata("folder.bytes", Long.toString(sizeBytes));
    }

    void noteSaved(ArtifactTracker step) {
        store.noteWriter(step.values().storage());
        step.add(use(step.step(), step.values().save(this, toString())));
    }

    private Index indexToRead() throws IOException {
        ArtifactTracker.find().ifPresent(step -> step.add(use(ArtifactUse.Origin.UNKNOWN, Value.NOTHING)));
        return index();
    }

    private ArtifactUse use(ArtifactUse.Origin origin, Value saved) {
        return new ArtifactUse(
                "folder", id, sizeBytes, Blobs.indexes(store.keys()).location(id), origin, saved);
    }

    FolderFile existing(String path) throws IOException {
        return find(path).orElseThrow(() -> new NoSuchFileException(path, null, this + " has no such file"));
    }

    @CanIgnoreReturnValue
    private <R extends @Nullable Object> R read(FolderFile file, Artifact.Reader<R> reader) throws IOException {
        return Blobs.contents(store.keys()).read(file.sha256(), "File " + file.path(), reader);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FolderSnapshot that
                && id.equals(that.id)
                && store.location("").equals(that.store.location(""));
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    @Override
    public String toString() {
        return "snapshot " + id.substring(0, 12);
    }
}
