package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.RunStorage;
import io.mobula.files.Location;
import io.mobula.json.JsonRules;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.RunWarnings;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Values;
import io.mobula.workflow.artifact.KeptArtifacts;
import io.mobula.workflow.folder.Blobs;
import io.mobula.workflow.folder.StoreKeys;
import io.mobula.workflow.folder.StoreUsers;
import io.mobula.workflow.spi.StorageModule;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.SerializationFeature;

/**
 * A place outside Mobula in which steps keep values and files, under the SHA-256 hash of their contents.
 *
 * {@snippet :
 * ArtifactStore store = ArtifactStore.folder(Path.of("/shared/artifacts"));
 * var model = w.task("train", () -> store.saveJson("model", train()));
 * var score = w.task("check", () -> check(model.get().load()));
 * }
 *
 * <p>An artifact is complete or absent, even after a crash. Mobula never deletes one. The name of an artifact is a label
 * for people: it follows the rules for the names of steps, and need not be unique.
 *
 * <p>A store is a value that bodies capture and runs record. So the fields of a subclass say only where the store is,
 * and never hold credentials or connections.
 *
 * <p>Thread safety: any thread. A run records only what happens on the thread of a step's body.
 */
public abstract class ArtifactStore {
    private static final Logger LOG = LoggerFactory.getLogger(ArtifactStore.class);

    /** Writes the contents of an artifact. */
    @FunctionalInterface
    public interface Writer {
        void writeTo(OutputStream out) throws IOException;
    }

    /** A key of the store, with the time at which its contents were last written. */
    public record StoredKey(String key, long sizeBytes, Instant written) {}

    protected ArtifactStore() {}

    /**
     * The store at an address: the path of a folder, or {@code s3://bucket/folder?region=NAME}, optionally with
     * {@code &endpoint=URL} and {@code &credentials=CLASS}. S3 needs {@code mobula-s3}.
     */
    public static ArtifactStore at(String address) {
        Location location = Location.of(address);
        return location.isUrl() ? StorageModule.of(location).store(address) : folder(location.path());
    }

    /** The text from which {@link #at} makes this store again. It holds no credentials. */
    public String toAddress() {
        return location("");
    }

    /** A store in this folder. On a cluster, all machines must have the same shared folder at this path. */
    public static ArtifactStore folder(Path folder) {
        return new FolderStore(folder);
    }

    /**
     * Saves a value as JSON, with Jackson.
     *
     * <p>Failure: {@code IllegalArgumentException} if Jackson cannot write the value, or if its class is generic, as that
     * of a list is. Put such a value into a record.
     */
    @CanIgnoreReturnValue
    @SuppressWarnings("unchecked") // a value is an instance of its own class
    public final <T> Artifact<T> saveJson(String name, T value) throws IOException {
        var type = (Class<T>) value.getClass();
        for (Class<?> part = type; part != null; part = part.getSuperclass())
            if (part.getTypeParameters().length > 0 && !(value instanceof Enum))
                throw new IllegalArgumentException("A " + type.getName()
                        + " cannot be an artifact, because JSON loses the types of its elements. Put it into a record");
        return save(name, Optional.of(type), out -> {
            try {
                JsonRules.writerForStorage()
                        .with(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                        .writeValue(out, value);
            } catch (JacksonException failure) {
                if (failure.getCause() instanceof IOException unwritable) throw unwritable;
                throw new IllegalArgumentException(
                        "Artifact " + name + " cannot be written as JSON: " + failure.getMessage(), failure);
            }
        });
    }

    /** Saves a copy of a file of any size. */
    @CanIgnoreReturnValue
    public final Artifact<byte[]> saveFile(String name, Path file) throws IOException {
        return write(name, out -> Files.copy(file, out));
    }

    /** Saves the bytes that the writer writes, without holding them in memory. If it throws, nothing is saved. */
    @CanIgnoreReturnValue
    public final Artifact<byte[]> write(String name, Writer contents) throws IOException {
        return save(name, Optional.empty(), contents);
    }

    /** Makes an empty local file for contents on their way to {@link #put}. The caller deletes it. */
    protected Path newPartialFile() throws IOException {
        return Files.createTempFile("mobula-artifact-", ".partial");
    }

    /**
     * Stores a file from {@link #newPartialFile} atomically and durably, and replaces what the key had before. The
     * method may move the file.
     *
     * @param key a relative path of letters, digits, dots and slashes
     */
    protected abstract void put(String key, Path file) throws IOException;

    /** Opens the contents of a key; empty if it has none. */
    protected abstract Optional<InputStream> get(String key) throws IOException;

    /** The size of a key's contents in bytes; empty if it has none. */
    protected abstract OptionalLong size(String key) throws IOException;

    /** The path or URL of a key, for people and other tools. */
    protected abstract String location(String key);

    /**
     * All keys at any depth of a folder. Only {@link Assets#prune} needs it.
     *
     * @param folder ends with a slash
     */
    protected List<StoredKey> listKeys(String folder) throws IOException {
        throw new IOException(getClass().getName() + " cannot be pruned. Implement listKeys and deleteIfOlder");
    }

    /** Deletes a key unless it was written at this time or later, and returns whether it has. See {@link #listKeys}. */
    protected boolean deleteIfOlder(String key, Instant limit) throws IOException {
        return false;
    }

    /**
     * Makes the contents of a key count as written now, so that a rule which deletes old files leaves them. It is called
     * when a cached step gives an artifact. A store may leave out keys that are younger than a day. By default it does
     * nothing.
     */
    protected void renewAge(String key) throws IOException {}

    final Blobs artifacts() {
        return Blobs.artifacts(keys());
    }

    final StoreKeys keys() {
        return new KeysOfStore(this);
    }

    /** Call it before a journal names a snapshot of this store, so that no other journal prunes that. */
    final void noteUser(RunStorage storage) {
        try {
            new StoreUsers(keys(), storage).addOwn();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
    }

    /** Like {@link #noteUser}, for a snapshot that may be new to the journal. */
    final void noteWriter(RunStorage storage) {
        try {
            new StoreUsers(keys(), storage).noteWrite();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
    }

    private <T> Artifact<T> save(String name, Optional<Class<T>> jsonType, Writer contents) throws IOException {
        StepPaths.checkName(name);
        Blobs.Blob blob = artifacts().write(contents);
        var artifact = new Artifact<>(this, name, blob.sha256(), blob.sizeBytes(), jsonType);
        Optional<ArtifactTracker> step = ArtifactTracker.find();
        if (step.isPresent()) {
            ArtifactTracker tracker = step.get();
            ProducerFile.write(artifact, tracker);
            tracker.add(artifact.use(tracker.step(), tracker.values().save(this, "the store of artifact " + name)));
        }
        return artifact;
    }

    /** False also if the store does not answer: then the step runs, and reports the problem itself. */
    static boolean isStored(ArtifactUse saved, Values values) {
        try {
            if (KeptArtifacts.isKept(saved.location()))
                return values.storage().claim(saved.store().saved());
            Object place = Objects.requireNonNull(values.load(saved.store()));
            if (place instanceof FolderSnapshot snapshot) {
                snapshot.store().noteUser(values.storage()); // the result may come from the cache of another journal
                return snapshot.index().isComplete();
            }
            var store = (ArtifactStore) place;
            if (!store.artifacts().has(new Blobs.Blob(saved.sha256(), saved.sizeBytes()))) return false;
            store.renewArtifact(saved.sha256());
            return true;
        } catch (IOException | RuntimeException failure) {
            RunWarnings.warn(LOG, "Could not check " + saved.location() + ", so its step runs again: " + failure);
            return false;
        }
    }

    /** A reader may lack the right to write, and still uses the cache. */
    private void renewArtifact(String sha256) {
        try {
            renewAge(artifacts().key(sha256));
            renewAge(ProducerFile.key(this, sha256));
        } catch (IOException failure) {
            RunWarnings.warn(
                    LOG,
                    "Could not renew the age of " + artifacts().location(sha256) + ", which is in use: " + failure);
        }
    }
}
