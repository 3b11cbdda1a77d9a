package io.mobula.trigger.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the files that were renamed into the folders of one trigger. They are complete, and need not wait for two listings.
 *
 * <p>Java reports a rename as a creation. But a file that is created in place gets its contents by writes, and each write has an
 * event. So a file was renamed if it has contents without such an event. It is complete if nobody has it open for writing.
 * All doubtful cases are left to the listings.
 *
 * <p>Thread safety: any thread, but only one delivers events.
 */
public final class RenamedFiles {
    static final int MAX_FOLDERS = 1_000;
    /** The event of a write arrives well within this time. */
    static final long QUIET_NANOS = Duration.ofMillis(200).toNanos();

    private static final int MAX_FILES = 1_000;
    private static final int PAGE_BYTES = 4_096;
    /** Elsewhere Java may poll, and report a file that is half written as just created. */
    private static final boolean HAS_EXACT_EVENTS = "Linux".equals(System.getProperty("os.name"));

    private static final Logger LOG = LoggerFactory.getLogger(RenamedFiles.class);

    private record Candidate(ListedFile file, long sinceNanos) {}

    private final String location;
    private final FileFilter filter;
    private final Map<Path, Candidate> candidates = new HashMap<>();
    private final AtomicBoolean isRegistering = new AtomicBoolean();

    // Guarded by this.
    private final Map<Path, ListedFile> complete = new HashMap<>();
    private CompletableFuture<Boolean> arrival = new CompletableFuture<>();

    public RenamedFiles(String location, FileFilter filter) {
        this.location = location;
        this.filter = filter;
    }

    /** Begins to watch the folders of a listing. It does not wait, because the disk of any trigger may block the shared service. */
    public void watch(Listing listing) {
        List<Path> folders = listing.folders();
        if (!HAS_EXACT_EVENTS || folders.isEmpty() || isRegistering.getAndSet(true)) return;
        Thread.ofPlatform().daemon().name("mobula-listing").start(() -> register(folders));
    }

    void register(List<Path> folders) {
        try {
            for (Path folder : folders) FolderEvents.ofProcess().listen(folder, this);
        } catch (IOException goneOrTooMany) {
            LOG.debug("Only listings find the files in some folders of {}", location, goneOrTooMany);
        } finally {
            isRegistering.set(false);
        }
    }

    /** Removes and returns the files that have arrived. */
    public synchronized List<ListedFile> take() {
        List<ListedFile> files = List.copyOf(complete.values());
        complete.clear();
        return files;
    }

    /** Completes when there are files to take. Only the future of the latest call does. */
    public synchronized CompletableFuture<Boolean> arrival() {
        arrival = complete.isEmpty() ? new CompletableFuture<>() : CompletableFuture.completedFuture(true);
        return arrival;
    }

    void appeared(Path file, long nowNanos) {
        changed(file);
        int rootChars =
                PathText.of(PathText.path(location)).replaceFirst("/$", "").length() + 1;
        if (candidates.size() < MAX_FILES
                && PathText.isExact(file)
                && filter.matches(PathText.of(file).substring(rootChars)))
            read(file).ifPresent(found -> candidates.put(file, new Candidate(found, nowNanos)));
    }

    synchronized void changed(Path file) {
        candidates.remove(file);
        complete.remove(file);
    }

    synchronized void eventsWereLost() {
        candidates.clear();
        complete.clear();
    }

    /** Accepts the candidates that have stayed unchanged for long enough. Returns whether none is left. */
    boolean settle(long nowNanos) {
        var quiet = new HashMap<Path, ListedFile>();
        candidates.forEach((file, candidate) -> {
            if (nowNanos - candidate.sinceNanos() >= QUIET_NANOS) quiet.put(file, candidate.file());
        });
        candidates.keySet().removeAll(quiet.keySet());
        quiet.entrySet().removeIf(file -> !read(file.getKey()).equals(Optional.of(file.getValue())));
        quiet.values().removeAll(OpenWriters.among(quiet.values()));
        synchronized (this) {
            if (complete.size() < MAX_FILES) complete.putAll(quiet);
            if (!complete.isEmpty()) arrival.complete(true);
        }
        return candidates.isEmpty();
    }

    /** Empty if the file may be written without an event: through another link, or by a first write that has not returned.
     * Also empty if it is of a user whose open files cannot be seen. */
    private static Optional<ListedFile> read(Path file) {
        try {
            Map<String, Object> status = Files.readAttributes(file, "unix:ctime,nlink", LinkOption.NOFOLLOW_LINKS);
            var attributes = Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            // A rename sets the time of the status, but perhaps in the tick of the last write. A write under way adds
            // whole pages.
            boolean isAtRest = (status.get("ctime") instanceof FileTime renamed
                            && renamed.compareTo(attributes.lastModifiedTime()) > 0
                            && attributes.size() > 0)
                    || attributes.size() % PAGE_BYTES != 0;
            return attributes.isRegularFile()
                            && Objects.equals(status.get("nlink"), 1)
                            && isAtRest
                            && OpenWriters.seesOwnerOf(file)
                    ? Optional.of(ListedFile.of(file, attributes))
                    : Optional.empty();
        } catch (IOException gone) {
            return Optional.empty();
        }
    }
}
