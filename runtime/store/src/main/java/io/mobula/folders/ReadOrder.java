package io.mobula.folders;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds the files that were changed after somebody had read them. The kernel joins equal events that follow each other, so
 * only the order of events counts, and not their number. One thread at a time may use it.
 */
final class ReadOrder {
    private enum Last {
        OPENED,
        READ,
        CHANGED
    }

    private final Map<Path, Last> last = new HashMap<>();
    private final Set<Path> read = new HashSet<>();
    private final Set<Path> created = new HashSet<>();
    private final Set<Path> changed = new HashSet<>();
    private final Set<Path> edited = new HashSet<>();

    void note(Path file, Inotify.Event event) {
        if (event.is(Inotify.OF_FOLDER)) return;
        if (event.is(Inotify.OPENED)) last.put(file, Last.OPENED);
        else if (event.is(Inotify.CLOSED_UNCHANGED)) {
            // A reader that has not opened the file since its change had it open before.
            if (last.put(file, Last.READ) == Last.CHANGED) edited.add(file);
            read.add(file);
        } else if (event.is(Inotify.CLOSED | Inotify.MOVED | Inotify.CREATED)) {
            Last before = last.put(file, Last.CHANGED);
            if (before == null && event.is(Inotify.CREATED)) created.add(file);
            // A step that ends hashes the outputs in its folder, also those that other steps still write.
            boolean wasOpenDuringRead = event.is(Inotify.CLOSED) && before == Last.READ;
            if (read.contains(file) && !wasOpenDuringRead) edited.add(file);
            if (!read.contains(file)) changed.add(file);
        }
    }

    /** Leaves out the files that did not exist at the beginning. */
    Set<Path> edited() {
        var files = new HashSet<>(edited);
        files.removeAll(created);
        return files;
    }

    /** The files that were read before any writer had closed them. */
    Set<Path> readFirst() {
        var files = new HashSet<>(read);
        files.removeAll(changed);
        return files;
    }
}
