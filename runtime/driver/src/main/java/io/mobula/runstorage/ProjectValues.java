package io.mobula.runstorage;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.SavedValue;
import io.mobula.code.Blob;
import io.mobula.core.message.DurableValue;
import io.mobula.durable.DurableValues;
import io.mobula.durable.ProcessValues;
import io.mobula.journal.ClusterJournal;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Optional;

/** Saves the values of a project's runs only if its quota and its share have room, so that a refused value takes no disk space. Thread safety: any thread. */
final class ProjectValues implements DurableValues {
    /** No stored file has this hash. */
    private static final String NEW_FILE = "0".repeat(64);

    private final DurableValues files;
    private final ClusterJournal journal;
    private final ProjectName project;

    ProjectValues(DurableValues files, ClusterJournal journal, ProjectName project) {
        this.files = files;
        this.journal = journal;
        this.project = project;
    }

    @Override
    public DurableValue save(Blob bytes) {
        // A file that the project has already needs no room. Its hash is worth computing only after a refusal.
        if (refusal(NEW_FILE, bytes.sizeBytes()).isPresent()) requireRoom(ProcessValues.hash(bytes), bytes.sizeBytes());
        return files.save(bytes);
    }

    /** Implements {@link io.mobula.api.spi.RunStorage#checkRoomForRecords}. */
    void checkRoomForRecords(long bytes) {
        requireRoom(NEW_FILE, bytes);
    }

    private void requireRoom(String sha256, long sizeBytes) {
        failIfPresent(refusal(sha256, sizeBytes));
    }

    void checkRoomForActor(List<SavedValue.File> valuesAndCode) {
        failIfPresent(journal.refusal(project, valuesAndCode, true));
    }

    private static void failIfPresent(Optional<String> reason) {
        if (reason.isPresent()) throw new ObjectStoreFullException(ErrorCode.DURABLE_STORE_FULL, reason.get(), null);
    }

    private Optional<String> refusal(String sha256, long sizeBytes) {
        return journal.refusal(project, List.of(new SavedValue.File(sha256, sizeBytes)), false);
    }

    @Override
    public void claim(DurableValue value) {
        files.claim(value);
    }

    @Override
    public void unclaim(DurableValue value) {
        files.unclaim(value);
    }

    @Override
    public MemorySegment load(DurableValue value) {
        return files.load(value);
    }
}
