package io.mobula.workflow.catalog;

import io.mobula.run.cache.SharedCache;
import io.mobula.workflow.folder.StoreKeys;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Keeps each shared result as one file in the folder {@code cache} of a store. */
public record CacheFiles(StoreKeys store) implements SharedCache {
    private static final String FOLDER = "cache/";

    @Override
    public Optional<byte[]> get(String key) throws IOException {
        Optional<InputStream> file = store.get(path(key));
        if (file.isEmpty()) return Optional.empty();
        try (InputStream in = file.get()) {
            return Optional.of(in.readNBytes(MAX_BYTES));
        }
    }

    @Override
    public void put(String key, byte[] entry) throws IOException {
        store.put(path(key), entry);
    }

    private static String path(String key) {
        return FOLDER + key.substring(0, 2) + "/" + key;
    }
}
