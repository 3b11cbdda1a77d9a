package io.mobula.folders;

import io.mobula.api.spi.ReadWatch;
import io.mobula.api.spi.ThisProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A {@link ReadWatch} by Linux's inotify. All watches of a process share one queue, because a user may have only 128.
 *
 * <p>Thread safety: any thread.
 */
public final class OpenedFiles implements ReadWatch {
    /** The folder that each watcher has at a watch of the kernel. It guards all state. */
    private static final Map<Integer, Map<OpenedFiles, Path>> WATCHERS = new HashMap<>();

    private static Optional<Inotify> shared = Optional.empty();

    private final Inotify kernel;
    private final Set<Integer> watches = new HashSet<>();
    private final Set<Path> opened = new HashSet<>();
    private boolean hasLostEvents;

    private OpenedFiles(Inotify kernel) {
        this.kernel = kernel;
    }

    /** Watches these folders, without those within them. Empty on other systems, and at the kernel's limits. */
    public static Optional<ReadWatch> watch(Collection<Path> folders) {
        if (!isPossible()) return Optional.empty();
        synchronized (WATCHERS) {
            if (shared.isEmpty()) {
                shared = Inotify.open();
                if (shared.isPresent()) ThisProgram.resetAtEnd(OpenedFiles::closeIfUnused);
            }
            return shared.map(OpenedFiles::new).flatMap(watch -> watch.begin(folders));
        }
    }

    private static void closeIfUnused() {
        synchronized (WATCHERS) {
            if (!WATCHERS.isEmpty()) return;
            shared.ifPresent(Inotify::close);
            shared = Optional.empty();
        }
    }

    static boolean isPossible() {
        return System.getProperty("os.name").equals("Linux")
                && OpenedFiles.class.getModule().isNativeAccessEnabled();
    }

    private Optional<ReadWatch> begin(Collection<Path> folders) {
        drain();
        for (Path folder : folders) {
            OptionalInt watch = kernel.watchOpens(folder);
            if (watch.isPresent()) {
                watches.add(watch.getAsInt());
                WATCHERS.computeIfAbsent(watch.getAsInt(), _ -> new HashMap<>()).put(this, folder);
            } else if (Files.exists(folder)) {
                close();
                return Optional.empty();
            }
        }
        return Optional.of(this);
    }

    private void drain() {
        kernel.drain(event -> {
            if (event.is(Inotify.OVERFLOW))
                WATCHERS.values().forEach(all -> all.keySet().forEach(watcher -> watcher.hasLostEvents = true));
            if (event.is(Inotify.OPENED))
                WATCHERS.getOrDefault(event.watch(), Map.of())
                        .forEach((watcher, folder) -> watcher.opened.add(folder.resolve(event.name())));
        });
    }

    @Override
    public Optional<Set<Path>> opened() {
        synchronized (WATCHERS) {
            drain();
            return hasLostEvents ? Optional.empty() : Optional.of(Set.copyOf(opened));
        }
    }

    @Override
    public void close() {
        synchronized (WATCHERS) {
            for (int watch : watches)
                WATCHERS.computeIfPresent(watch, (_, all) -> {
                    all.remove(this);
                    if (!all.isEmpty()) return all;
                    kernel.forget(watch);
                    return null;
                });
            watches.clear();
        }
    }
}
