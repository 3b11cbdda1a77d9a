package io.mobula.folders;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.mobula.api.spi.IgnoreRules;
import io.mobula.api.spi.ProgramFiles;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The empty files and folders that a copy has under the names of withheld paths (FILE-13). The kernel reports when work
 * reads, lists, moves or deletes one. Without them, such work would just find less data.
 *
 * <p>A placeholder is known by its {@linkplain ProgramFiles#isPlaceholder time}, so the first write makes it an ordinary
 * file or folder. Thread safety: any thread.
 */
final class Placeholders implements AutoCloseable {
    /** Each needs one of the user's watches. */
    private static final int MAX_PATHS = 10_000;

    /** Mobula reads the rules of a copy itself, and Python opens the metadata of each package that it sees. */
    private static final List<String> UNUSED_ENDINGS =
            List.of(".gitignore", IgnoreRules.OWN_FILE, Consent.FILE, ".egg-info/", ".dist-info/");

    private static final int OF_ANY = Inotify.ATTRIBUTES | Inotify.MOVED_ITSELF;
    private static final int OF_FOLDER = OF_ANY | Inotify.READ | Inotify.CREATED | Inotify.MOVED;
    private static final int OF_FILE =
            OF_ANY | Inotify.OPENED | Inotify.MODIFIED | Inotify.CLOSED | Inotify.CLOSED_UNCHANGED;
    private static final Logger LOG = LazyLogger.of(Placeholders.class);

    /** @param lastPath as in {@link ProgramFiles#withheld}, like all paths of this class */
    record Uses(long count, String lastPath) {}

    private final Path root;
    private final FolderWatch changes;

    // Guarded by this.
    private final TreeMap<String, Integer> watches = new TreeMap<>();

    private final Map<Integer, String> paths = new HashMap<>();

    /** The files that were opened, until it is known whether for reading. */
    private final Set<String> opened = new HashSet<>();

    /** The paths that may have been moved or deleted. */
    private final Set<String> touched = new HashSet<>();

    private volatile Optional<Inotify> kernel = Optional.empty();
    private volatile Uses uses = new Uses(0, "");
    private volatile boolean isDraining;
    private volatile boolean isOutdated;

    Placeholders(Path root, FolderWatch changes) {
        this.root = root;
        this.changes = changes;
    }

    /** Makes the placeholders of these paths where nothing else lies, and deletes all others. */
    synchronized void match(Collection<String> withheld) throws IOException {
        drain();
        isOutdated = false;
        Set<String> wanted = Set.copyOf(withheld);
        remove(watches.keySet().stream().filter(path -> !wanted.contains(path)));
        if (kernel.isEmpty()
                && !wanted.isEmpty()
                && System.getProperty("os.name").equals("Linux")) kernel = Inotify.open();
        for (String path : withheld)
            if (kernel.isPresent()
                    && watches.size() < MAX_PATHS
                    && !watches.containsKey(path)
                    && UNUSED_ENDINGS.stream().noneMatch(path::endsWith)) add(path);
    }

    /** It is watched before it gets its name, because an unwatched one would pass for empty data. */
    private void add(String path) throws IOException {
        Path place = root.resolve(path);
        if (!isOwnFolder(place.resolveSibling(""))) return;
        boolean isOfKilledExecutor = ProgramFiles.isPlaceholder(place);
        if (Files.exists(place, NOFOLLOW_LINKS)
                && !(isOfKilledExecutor && place.toFile().delete())) return;
        boolean isFolder = path.endsWith("/");
        String name = root.relativize(place).toString();
        Path draft = root.resolveSibling("placeholder");
        try {
            Files.deleteIfExists(draft);
            if (isFolder) changes.add(name, Files.createDirectory(draft));
            else Files.createFile(draft);
            Files.setLastModifiedTime(draft, FileTime.from(ProgramFiles.PLACEHOLDER_SECONDS, TimeUnit.SECONDS));
            OptionalInt watch = kernel.orElseThrow().watch(draft, isFolder ? OF_FOLDER : OF_FILE);
            if (watch.isEmpty()) return;
            if (isFolder) Files.move(draft, place);
            else Files.createLink(place, draft); // a rename could replace a file that work has just made
            watches.put(path, watch.getAsInt());
            paths.put(watch.getAsInt(), path);
            changes.forgetEvents(name);
        } catch (IOException failure) {
            LOG.debug("{} gets no placeholder", place, failure);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** The path comes from another process, and a link on its way may lead anywhere. */
    private boolean isOwnFolder(Path folder) throws IOException {
        return folder.startsWith(root)
                && Files.isDirectory(folder)
                && folder.toRealPath().equals(folder);
    }

    /** Deletes the placeholders that are in the way of this change. */
    synchronized void makeRoomFor(FileEntry entry) throws IOException {
        if (watches.isEmpty()) return;
        drain();
        String folder = entry.getPath() + "/";
        remove(Stream.of(entry.getPath(), folder).filter(watches::containsKey));
        if (entry.getKind() != FileKind.FOLDER)
            remove(watches.tailMap(folder).keySet().stream().takeWhile(path -> path.startsWith(folder)));
    }

    private void remove(Stream<String> unwanted) throws IOException {
        for (String path : unwanted.toList()) {
            forget(path);
            Path place = root.resolve(path);
            if (ProgramFiles.isPlaceholder(place) && place.toFile().delete())
                changes.forgetEvents(root.relativize(place).toString());
        }
    }

    private void forget(String path) {
        Integer watch = watches.remove(path);
        if (watch == null) return;
        paths.remove(watch);
        opened.remove(path);
        kernel.orElseThrow().forget(watch);
    }

    /** The uses by any process so far. */
    Uses uses() {
        // In this order: a thread that has emptied the queue may not have counted its events yet.
        Optional<Inotify> queue = kernel;
        if (queue.isPresent() && (!queue.get().isEmpty() || isDraining)) drain();
        return uses;
    }

    /** Whether work has made a placeholder its own since the last {@link #match}. The names in such a folder travel then. */
    boolean isOutdated() {
        return isOutdated;
    }

    private synchronized void drain() {
        if (kernel.isEmpty()) return;
        isDraining = true;
        try {
            kernel.get().drain(this::note);
            var open = new OpenFiles(root);
            List<String> unwritten =
                    opened.stream().filter(path -> !open.isWritten(path)).toList();
            opened.retainAll(unwritten);
            if (!opened.isEmpty()) kernel.get().drain(this::note); // a writer may have closed it meanwhile
            unwritten.stream().filter(opened::remove).forEach(this::count);
            for (String path : touched) {
                if (ProgramFiles.isPlaceholder(root.resolve(path)) || !watches.containsKey(path)) continue;
                if (!Files.exists(root.resolve(path), NOFOLLOW_LINKS)) count(path);
                giveUp(path);
            }
            touched.clear();
        } finally {
            isDraining = false;
        }
    }

    private void note(Inotify.Event event) {
        String path = paths.get(event.watch());
        if (path == null) return;
        if (event.is(Inotify.MODIFIED | Inotify.CREATED | Inotify.MOVED)) giveUp(path);
        else if (event.is(Inotify.OPENED)) opened.add(path);
        else if (event.is(Inotify.CLOSED)) opened.remove(path);
        else if (event.is(Inotify.READ) || (event.is(Inotify.CLOSED_UNCHANGED) && opened.remove(path))) count(path);
        else touched.add(path);
    }

    private void giveUp(String path) {
        forget(path);
        isOutdated = true;
    }

    private void count(String path) {
        uses = new Uses(uses.count + 1, path);
    }

    /** Deletes all placeholders, because the next program may have other paths. */
    @Override
    public synchronized void close() throws IOException {
        try {
            remove(watches.keySet().stream());
        } finally {
            watches.clear();
            kernel.ifPresent(Inotify::close);
            kernel = Optional.empty();
        }
    }
}
