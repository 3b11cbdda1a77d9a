package io.mobula.folders;

import io.mobula.api.spi.OwnListings;
import io.mobula.api.spi.ProgramFiles;
import io.mobula.api.spi.ProgramRoot;
import io.mobula.folders.proto.FileKind;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;

/** The folders of a project that travel, each with a watch of the kernel. One thread at a time may use it. */
final class WatchedProject implements AutoCloseable {

    /** Leaves most of a user's watches to {@link FolderWatch}. The folders near the top come first. */
    private static final int MAX_FOLDERS = 5_000;

    interface Listener {
        void used(Path file, Inotify.Event event);
    }

    private record Folder(Path path, Selection selection) {}

    private final Inotify kernel;
    /** The home folder and the like hold many projects, so only their own files count. */
    private final boolean isShared;

    private final Map<Integer, Folder> folders = new HashMap<>();
    private final Queue<Folder> unwatched = new ArrayDeque<>();
    private boolean hasAllFolders = true;
    private boolean hasLostEvents;

    private WatchedProject(Inotify kernel, Path top) {
        this.kernel = kernel;
        this.isShared = ProgramRoot.isShared(top);
    }

    /** Empty if the user has too many queues, or if the folder cannot be read. */
    static Optional<WatchedProject> at(Path top) {
        Selection selection;
        try {
            selection = Selection.byRules(top, Selection.Choice.SEND);
        } catch (IOException unreadable) {
            return Optional.empty();
        }
        return Inotify.open().map(kernel -> {
            var project = new WatchedProject(kernel, top);
            project.unwatched.add(new Folder(top, selection));
            project.watchNewFolders();
            return project;
        });
    }

    /** Whether it knows the present folders of the project. */
    boolean isCurrent() {
        return !hasLostEvents && !folders.isEmpty();
    }

    boolean isComplete() {
        return hasAllFolders && !hasLostEvents;
    }

    /** Passes on the files that were used since the last call. */
    void drain(Listener listener) {
        kernel.drain(event -> {
            hasLostEvents |= event.is(Inotify.OVERFLOW);
            if (event.is(Inotify.WATCH_ENDED)) folders.remove(event.watch());
            Folder folder = folders.get(event.watch());
            if (folder == null || event.name().isEmpty()) return;
            Path path = folder.path.resolve(event.name());
            boolean isWritten = !event.is(Inotify.OPENED | Inotify.CLOSED_UNCHANGED);
            if (event.is(Inotify.OF_FOLDER)) {
                if (isWritten) add(path, folder.selection);
            } else if (folder.selection.choose(path, FileKind.FILE) == Selection.Choice.SEND)
                listener.used(path, event);
        });
        watchNewFolders();
    }

    private void add(Path path, Selection around) {
        if (isShared || !Files.isDirectory(path) || around.choose(path, FileKind.FOLDER) != Selection.Choice.SEND)
            return;
        try {
            unwatched.add(new Folder(path, around.within(path)));
        } catch (IOException unreadable) {
            hasAllFolders = false;
        }
    }

    private void watchNewFolders() {
        for (Folder folder = unwatched.poll(); folder != null; folder = unwatched.poll()) {
            OptionalInt watch = folders.size() < MAX_FOLDERS ? kernel.watchUse(folder.path) : OptionalInt.empty();
            if (watch.isEmpty()) hasAllFolders &= !Files.isReadable(folder.path);
            else if (isNew(watch.getAsInt(), folder)) {
                folders.put(watch.getAsInt(), folder);
                if (!ProgramFiles.isPlaceholder(folder.path)) addInner(folder);
            }
        }
    }

    /** A link may lead to a watched folder, and a moved folder keeps its watch. */
    private boolean isNew(int watch, Folder folder) {
        Folder known = folders.get(watch);
        return known == null || (!known.path.equals(folder.path) && !Files.isDirectory(known.path));
    }

    private void addInner(Folder folder) {
        OwnListings.announce(folder.path);
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder.path)) {
            entries.forEach(entry -> add(entry, folder.selection));
        } catch (IOException | DirectoryIteratorException unreadable) {
            hasAllFolders &= !Files.isReadable(folder.path);
        }
    }

    @Override
    public void close() {
        kernel.close();
    }
}
