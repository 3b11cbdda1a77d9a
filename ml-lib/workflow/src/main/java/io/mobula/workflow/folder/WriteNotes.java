package io.mobula.workflow.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.workflow.ArtifactStore.StoredKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Instant;

/** Small texts that an unfinished write keeps in a store, so that its next attempt can continue. */
public record WriteNotes(StoreKeys store, String writeId) {
    /** The path or the URL of their folder. */
    public String location() {
        return store.location(key(""));
    }

    public boolean has(String name) throws IOException {
        return store.size(key(name)).isPresent();
    }

    /** Whether the store still has a file that an earlier attempt has saved. A prune may have deleted it. */
    public boolean hasContents(String sha256) throws IOException {
        return Blobs.isHash(sha256)
                && store.size(Blobs.contents(store).key(sha256)).isPresent();
    }

    public String read(String name) throws IOException {
        try (InputStream in = store.get(key(name)).orElseThrow(() -> new NoSuchFileException(key(name)))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    public void write(String name, String text) throws IOException {
        store.put(key(name), text.getBytes(UTF_8));
    }

    public void deleteAll() throws IOException {
        for (StoredKey note : store.list(key(""))) {
            var _ = store.deleteIfOlder(note.key(), Instant.MAX);
        }
    }

    private String key(String name) {
        return "writing-" + writeId + "/" + name;
    }
}
