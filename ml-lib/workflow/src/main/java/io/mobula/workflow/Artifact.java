package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.AtomicFile;
import io.mobula.api.spi.ThisProgram;
import io.mobula.json.JsonErrors;
import io.mobula.json.JsonRules;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.Value;
import io.mobula.workflow.artifact.ArtifactErrors;
import io.mobula.workflow.artifact.ArtifactLineage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * A small handle of a value or a file in an {@link ArtifactStore}. Steps return and capture it in place of the contents.
 *
 * <p>The handle does not name its producer. So a step that saves the same contents again returns an equal handle, and
 * cached steps after it keep their results.
 *
 * <p>Failure: each read verifies the hash, and throws {@link WorkflowException} with {@code ARTIFACT_MISSING} or
 * {@code ARTIFACT_DAMAGED}; {@link IOException} if the store does not answer.
 *
 * <p>Thread safety: immutable.
 *
 * @param <T> the type that {@link #load} returns; {@code byte[]} for files
 */
public final class Artifact<T> {
    /** Reads the contents of an artifact. */
    @FunctionalInterface
    public interface Reader<R extends @Nullable Object> {
        R readFrom(InputStream in) throws IOException;
    }

    /**
     * The step that has saved an artifact.
     *
     * @param inputs the artifacts that the step had read by then; at most the first 1,000
     */
    public record Producer(String run, String step, List<Input> inputs) {
        public Producer {
            Objects.requireNonNull(run, "run");
            Objects.requireNonNull(step, "step");
            inputs = List.copyOf(inputs);
        }
    }

    /** An artifact that a step has read, with the run and step that saved it. Both are empty if no step is known. */
    public record Input(String name, String sha256, long sizeBytes, String location, String run, String step) {}

    // Runs store these fields.
    private final ArtifactStore store;
    private final String name;
    private final String sha256;
    private final long sizeBytes;
    private final Optional<Class<T>> jsonType;

    Artifact(ArtifactStore store, String name, String sha256, long sizeBytes, Optional<Class<T>> jsonType) {
        this.store = store;
        this.name = name;
        this.sha256 = sha256;
        this.sizeBytes = sizeBytes;
        this.jsonType = jsonType;
    }

    public String name() {
        return name;
    }

    /** The hash of the contents, in 64 hexadecimal digits. */
    public String sha256() {
        return sha256;
    }

    public long sizeBytes() {
        return sizeBytes;
    }

    /** The path or URL of the contents. */
    public String location() {
        return store.artifacts().location(sha256);
    }

    /** Is loaded when the first JSON artifact is read. */
    private static final class Json {
        static final JsonRules RULES = JsonRules.ofArtifacts();

        static {
            ThisProgram.resetAtEachEnd(RULES.mapper()::clearCaches);
            ThisProgram.resetAtEachEnd(JsonRules::clearStorageCaches); // it writes the artifacts
        }
    }

    /** Reads the value, or all bytes of a file, into memory. */
    @SuppressWarnings({"unchecked", "NullAway"}) // the value was saved as a T; only a byte[] has no JSON type
    public T load() throws IOException {
        if (jsonType.isEmpty()) return (T) read(InputStream::readAllBytes);
        try {
            return read(in -> (T) Json.RULES.binder(jsonType.get()).read(in));
        } catch (JacksonException failure) {
            throw new IOException(
                    "Could not read " + this + " as a " + jsonType.get().getName() + ": " + JsonErrors.ofValue(failure),
                    failure);
        }
    }

    /**
     * Streams the contents to the reader, and returns its result. The hash is known only afterwards, so a reader that
     * has effects may see damaged bytes before this method throws. Use {@link #copyTo} first to avoid that.
     */
    @CanIgnoreReturnValue
    public <R extends @Nullable Object> R read(Reader<R> reader) throws IOException {
        R result = store.artifacts().read(sha256, this::missing, this::damaged, reader);
        Optional<ArtifactTracker> step = ArtifactTracker.find();
        if (step.isPresent()) step.get().add(use(ArtifactLineage.origin(this), Value.NOTHING));
        return result;
    }

    /** Writes the contents to this file, and returns it. The file appears, or is replaced, only when they are verified. */
    @CanIgnoreReturnValue
    public Path copyTo(Path file) throws IOException {
        AtomicFile.shared(file).write(out -> read(in -> in.transferTo(out)));
        return file;
    }

    /**
     * The latest step that has saved these contents, even if its run was deleted. Empty if the store names none.
     *
     * <p>It reads the file {@code HASH.producer.json} beside the artifact.
     */
    public Optional<Producer> producer() throws IOException {
        return ProducerFile.read(this);
    }

    ArtifactStore store() {
        return store;
    }

    ArtifactUse use(ArtifactUse.Origin origin, Value savedStore) {
        return new ArtifactUse(name, sha256, sizeBytes, location(), origin, savedStore);
    }

    private WorkflowException missing() {
        return new WorkflowException(
                WorkflowException.Code.ARTIFACT_MISSING, ArtifactErrors.missing(this, store instanceof FolderStore));
    }

    private WorkflowException damaged() {
        return new WorkflowException(WorkflowException.Code.ARTIFACT_DAMAGED, ArtifactErrors.damaged(this));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Artifact<?> that
                && name.equals(that.name)
                && location().equals(that.location());
    }

    @Override
    public int hashCode() {
        return sha256.hashCode();
    }

    @Override
    public String toString() {
        return "artifact " + name + " at " + location();
    }
}
