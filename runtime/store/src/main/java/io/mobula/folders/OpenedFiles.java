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
    private static final int MAX_FILES = 100_000;

    /** The folder that each watcher has at a watch of the kernel. It guards all state. */
    private static final Map<Integer, Map<OpenedFiles, Path>> WATCHERS = new HashMap<>();

    private static Optional<Inotify> shared = Optional.empty();
    private static boolean isDraining;

    private final Inotify kernel;
    private final Set<Integer> watches = new HashSet<>();
    private final Set<Path> opened = new HashSet<>();
    private ReadOrder order = new ReadOrder();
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
        drain(kernel);
        if (!isDraining) Inotify.keepDraining(OpenedFiles::drainIfUsed);
        isDraining = true;
        for (Path folder : folders) {
            OptionalInt watch = kernel.watchUse(folder);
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

    private static boolean drainIfUsed() {
        synchronized (WATCHERS) {
            isDraining = !WATCHERS.isEmpty();
            if (isDraining) shared.ifPresent(OpenedFiles::drain);
            return isDraining;
        }
    }

    private static void drain(Inotify kernel) {
        kernel.drain(event -> {
            if (event.is(Inotify.OVERFLOW))
                WATCHERS.values().forEach(all -> all.keySet().forEach(watcher -> watcher.hasLostEvents = true));
            WATCHERS.getOrDefault(event.watch(), Map.of())
                    .forEach((watcher, folder) -> watcher.note(folder.resolve(event.name()), event));
        });
    }

    private void note(Path file, Inotify.Event event) {
        if (opened.size() >= MAX_FILES) hasLostEvents = true;
        if (hasLostEvents) return;
        if (event.is(Inotify.OPENED)) opened.add(file);
        if (opened.contains(file) || !event.is(Inotify.CLOSED_UNCHANGED)) order.note(file, event);
    }

    @Override
    public Set<Path> read() {
        synchronized (WATCHERS) {
            drain(kernel);
            return order.read();
        }
    }

    @Override
    public void forgetOrder() {
        synchronized (WATCHERS) {
            drain(kernel);
            order = new ReadOrder();
        }
    }

    @Override
    public Set<Path> readEarly() {
        synchronized (WATCHERS) {
            drain(kernel);
            return order.readEarly();
        }
    }

    @Override
    public Optional<Set<Path>> opened() {
        synchronized (WATCHERS) {
            drain(kernel);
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
