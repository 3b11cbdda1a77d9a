package io.mobula.data.asset;

import io.mobula.data.plan.WorkFolder;
import io.mobula.data.sql.Scratch;
import io.mobula.files.Location;
import io.mobula.workflow.folder.WriteNotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The private files of a write into an artifact store. It also finds the finished parts, which lie under their hashes. */
record StoreWorkFolder(WriteNotes notes) implements WorkFolder {
    /** Stands between the path and the hash in the name of a finished part. */
    static final String BEFORE_HASH = "@";

    void begin() throws IOException {
        Optional<Path> folder = path();
        if (folder.isPresent()) Files.createDirectories(folder.get());
    }

    @Override
    public boolean has(String name) {
        int mark = name.indexOf(BEFORE_HASH);
        try {
            return mark < 0 ? notes.has(name) : notes.hasContents(name.substring(mark + 1));
        } catch (IOException _) {
            return false; // the shard runs again, and reports a store that keeps failing
        }
    }

    @Override
    public String read(String name) throws IOException {
        return notes.read(name);
    }

    @Override
    public void write(String name, String text) throws IOException {
        notes.write(name, text);
    }

    @Override
    public Optional<Path> path() {
        return Optional.of(Location.of(notes.location()))
                .filter(folder -> !folder.isUrl())
                .map(Location::path);
    }

    void tryToDelete() {
        try {
            if (path().isPresent()) Scratch.tryToDelete(path().get());
            else notes.deleteAll();
        } catch (IOException | RuntimeException _) {
            // Readers do not see these files, and an error here would hide the outcome of the write.
        }
    }
}
