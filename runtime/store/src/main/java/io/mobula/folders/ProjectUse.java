package io.mobula.folders;

import io.mobula.api.spi.ProgramFiles;
import io.mobula.api.spi.ProgramRoot;
import io.mobula.api.spi.ProjectWatch;
import io.mobula.api.spi.ThisProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * A {@link ProjectWatch} by Linux's inotify. The {@link WatchedProject} outlasts it, so that a short step need not read the
 * project's folders.
 *
 * <p>Thread safety: any thread. The class is the lock of all state.
 */
public final class ProjectUse implements ProjectWatch {

    private static final int MAX_FILES = 100_000;
    private static final Set<ProjectUse> OPEN = new HashSet<>();

    private static Optional<WatchedProject> project = Optional.empty();
    /** The working folder when the project was looked for. An executor has another one for each program. */
    private static Path workingFolder = Path.of("");

    private static boolean isDraining;

    private final long beginMillis = System.currentTimeMillis();
    private final Set<Path> opened = new HashSet<>();
    private final Set<Path> written = new HashSet<>();
    private final ReadOrder order = new ReadOrder();
    private boolean isComplete = true;

    private ProjectUse() {}

    /**
     * Empty on other systems, and at the kernel's limits.
     *
     * @param copy empty if this process has no copy of the program's folder
     */
    public static synchronized Optional<ProjectWatch> watch(Optional<ProgramFiles.Copy> copy) {
        if (!OpenedFiles.isPossible()) return Optional.empty();
        drain();
        try {
            Path working = Path.of("").toAbsolutePath();
            if (!working.equals(workingFolder)
                    || project.filter(WatchedProject::isCurrent).isEmpty()) {
                Path top = copy.isPresent() ? copy.get().folder() : ProgramRoot.of(Optional.empty(), working, working);
                if (project.isPresent()) project.get().close();
                else ThisProgram.resetAtEnd(ProjectUse::closeIfUnused);
                project = WatchedProject.at(top);
                workingFolder = working;
            }
        } catch (IOException gone) {
            return Optional.empty();
        }
        if (project.isEmpty()) return Optional.empty();
        var use = new ProjectUse();
        OPEN.add(use);
        if (!isDraining) Inotify.keepDraining(ProjectUse::drainIfUsed);
        isDraining = true;
        return Optional.of(use);
    }

    private static synchronized void closeIfUnused() {
        if (!OPEN.isEmpty()) return;
        project.ifPresent(WatchedProject::close);
        project = Optional.empty();
    }

    private static void drain() {
        project.ifPresent(watched -> {
            watched.drain((file, event) -> OPEN.forEach(use -> use.note(file, event)));
            if (!watched.isComplete()) OPEN.forEach(use -> use.isComplete = false);
        });
    }

    private static synchronized boolean drainIfUsed() {
        isDraining = !OPEN.isEmpty();
        if (isDraining) drain();
        return isDraining;
    }

    private void note(Path file, Inotify.Event event) {
        if (opened.size() + written.size() >= MAX_FILES) isComplete = false;
        else {
            order.note(file, event);
            if (event.is(Inotify.OPENED)) opened.add(file);
            else if (!event.is(Inotify.CLOSED_UNCHANGED)) written.add(file);
        }
    }

    @Override
    public Set<Path> edited() {
        synchronized (ProjectUse.class) {
            Set<Path> changed = overwritten();
            changed.retainAll(order.readEarly());
            return changed;
        }
    }

    @Override
    public Set<Path> readBack() {
        synchronized (ProjectUse.class) {
            Set<Path> changed = overwritten();
            changed.retainAll(order.read());
            changed.removeAll(order.readEarly());
            return changed;
        }
    }

    private Set<Path> overwritten() {
        var files = new HashSet<>(soFar().written());
        files.removeIf(order::isCreated);
        return files;
    }

    @Override
    public Use soFar() {
        synchronized (ProjectUse.class) {
            drain();
            long nowMillis = System.currentTimeMillis();
            // A file that is still open for writing has had no event.
            for (Path file : opened) {
                long changedMillis = file.toFile().lastModified();
                if (changedMillis > beginMillis && changedMillis <= nowMillis) written.add(file);
            }
            opened.removeAll(written);
            return new Use(Set.copyOf(opened), Set.copyOf(written), isComplete);
        }
    }

    @Override
    public Set<Path> onlyRead() {
        var files = new HashSet<>(soFar().read());
        var open = new OpenFiles(Path.of("/"));
        files.removeIf(file -> open.isWritten(file.toString()));
        files.retainAll(soFar().read()); // a writer may have closed it meanwhile
        return files;
    }

    @Override
    public void close() {
        synchronized (ProjectUse.class) {
            OPEN.remove(this);
        }
    }
}
