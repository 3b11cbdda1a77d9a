package io.mobula.folders;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * Tells whether a reader may have seen other contents of a file than its present ones. The kernel joins equal events that follow each other, so
 * only the order of events counts, and not their number. One thread at a time may use it.
 */
final class ReadOrder {
    private final Set<Path> opened = new HashSet<>();
    private final Set<Path> read = new HashSet<>();
    private final Set<Path> created = new HashSet<>();
    private final Set<Path> changed = new HashSet<>();
    private final Set<Path> openedSinceChange = new HashSet<>();
    private final Set<Path> readEarly = new HashSet<>();

    void note(Path file, Inotify.Event event) {
        if (event.is(Inotify.OF_FOLDER)) return;
        if (event.is(Inotify.OPENED)) {
            opened.add(file);
            if (changed.contains(file)) openedSinceChange.add(file);
        } else if (event.is(Inotify.CLOSED_UNCHANGED)) {
            read.add(file);
            if (!openedSinceChange.contains(file)) readEarly.add(file);
        } else if (event.is(Inotify.CLOSED | Inotify.MOVED | Inotify.CREATED)) {
            if (changed.add(file) && event.is(Inotify.CREATED) && !opened.contains(file)) created.add(file);
            if (read.contains(file)) readEarly.add(file);
            openedSinceChange.remove(file);
        }
    }

    Set<Path> read() {
        return Set.copyOf(read);
    }

    /** See {@link io.mobula.api.spi.ReadWatch#readEarly}. */
    Set<Path> readEarly() {
        return Set.copyOf(readEarly);
    }

    boolean isCreated(Path file) {
        return created.contains(file);
    }
}
