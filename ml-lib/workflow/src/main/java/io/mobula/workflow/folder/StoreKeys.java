package io.mobula.workflow.folder;

import io.mobula.workflow.ArtifactStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The protected methods of one {@code ArtifactStore}, and its exceptions. */
public interface StoreKeys {
    Path newPartialFile() throws IOException;

    void put(String key, Path file) throws IOException;

    default void put(String key, byte[] contents) throws IOException {
        Path partial = newPartialFile();
        try {
            put(key, Files.write(partial, contents));
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    Optional<InputStream> get(String key) throws IOException;

    OptionalLong size(String key) throws IOException;

    List<ArtifactStore.StoredKey> list(String folder) throws IOException;

    boolean deleteIfOlder(String key, Instant limit) throws IOException;

    String location(String key);

    RuntimeException missing(String message);

    RuntimeException notPruned(String message);

    RuntimeException damaged(String message);
}
