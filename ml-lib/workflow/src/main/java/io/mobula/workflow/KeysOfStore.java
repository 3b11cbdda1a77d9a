package io.mobula.workflow;

import io.mobula.workflow.folder.StoreKeys;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** Gives the internal packages access to the protected methods of a store. */
record KeysOfStore(ArtifactStore store) implements StoreKeys {
    /** Travels to the host of a step, which opens its store only when it needs it. */
    record Access() implements Function<ArtifactStore, StoreKeys> {
        @Override
        public StoreKeys apply(ArtifactStore store) {
            return store.keys();
        }
    }

    @Override
    public Path newPartialFile() throws IOException {
        return store.newPartialFile();
    }

    @Override
    public void put(String key, Path file) throws IOException {
        store.put(key, file);
    }

    @Override
    public Optional<InputStream> get(String key) throws IOException {
        return store.get(key);
    }

    @Override
    public OptionalLong size(String key) throws IOException {
        return store.size(key);
    }

    @Override
    public List<ArtifactStore.StoredKey> list(String folder) throws IOException {
        return store.listKeys(folder);
    }

    @Override
    public boolean deleteIfOlder(String key, Instant limit) throws IOException {
        return store.deleteIfOlder(key, limit);
    }

    @Override
    public String location(String key) {
        return store.location(key);
    }

    @Override
    public RuntimeException missing(String message) {
        return new WorkflowException(WorkflowException.Code.ARTIFACT_MISSING, message);
    }

    @Override
    public RuntimeException notPruned(String message) {
        return new WorkflowException(WorkflowException.Code.STORE_NOT_PRUNED, message);
    }

    @Override
    public RuntimeException damaged(String message) {
        return new WorkflowException(WorkflowException.Code.ARTIFACT_DAMAGED, message);
    }
}
