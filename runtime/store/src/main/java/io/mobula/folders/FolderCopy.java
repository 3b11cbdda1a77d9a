package io.mobula.folders;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.JobException;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.api.spi.PrintableText;
import io.mobula.folders.proto.Change;
import io.mobula.folders.proto.Commit;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.folders.proto.FileQuestion;
import io.mobula.folders.proto.FileReply;
import io.mobula.folders.proto.IndexedFile;
import io.mobula.folders.proto.PeerQuestion;
import io.mobula.system.FileTrees;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import io.mobula.wire.FileVersions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * An executor's copy of the program's folder.
 *
 * <p>Thread safety: any thread. One thread of its own does all work, so that a cancelled task leaves no half of a change.
 */
final class FolderCopy implements AutoCloseable {
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);

    private static final Logger LOG = LazyLogger.of(FolderCopy.class);

    final FolderIndex index;
    final FileCache.Slot slot;
    final LeftFiles left;
    final OwnChanges own;
    final AtomicInteger runningBodies = new AtomicInteger();

    private final ProgramLink link;
    private final FileVersions versions;
    private final Path sharedIndex;
    private final String name;
    private final FolderWatch watch = FolderWatch.open();
    private final FolderPull changes;
    private final PeerPull peers;
    private final Object asking = new Object();
    private final ExecutorService worker =
            Executors.newSingleThreadExecutor(Threads.daemon("mobula-files").factory());
    private final Set<String> lateConflicts = new HashSet<>();
    private long commits;

    /** The paths that a process was seen to have open for appending. */
    private final Set<String> logs = new HashSet<>();

    /** The first conflict for which no task has failed yet. */
    private final AtomicReference<@Nullable String> conflict = new AtomicReference<>();

    /** The version of the program's folder that the copy has. */
    private volatile long version;

    /** The news of the watch up to which all closed files have been returned. */
    private volatile long publishedNews;

    private volatile boolean hasOpenFiles;

    /** @param key names the program's folder among all that this machine may get */
    FolderCopy(ProgramLink link, FileVersions versions, FileCache cache, String key, FileCache.Slot slot)
            throws IOException {
        this.link = link;
        this.versions = versions;
        sharedIndex = cache.index(key);
        left = cache.left(key);
        this.slot = slot;
        try {
            Path drafts = slot.folder().resolve("drafts");
            FileTrees.delete(drafts);
            if (!Files.exists(slot.folder())) cache.makeRoom(0);
            Path root = Files.createDirectories(slot.folder().resolve("files"));
            Path log = slot.folder().resolve("changes");
            Path nameFile = slot.folder().resolve("name");
            if (!slot.isReserved()) {
                Files.deleteIfExists(log);
                Files.writeString(
                        nameFile,
                        "left-" + System.currentTimeMillis() + "-" + link.self().number());
            }
            name = Files.readString(nameFile);
            own = new OwnChanges(log, link, versions);
            FolderIndex saved = FolderIndex.read(slot.index());
            index = saved.root().equals(root) ? saved : new FolderIndex(root);
            new FolderScan(index, new Selection.Everything(), FolderScan.Links.SKIP_OUTWARD, watch)
                    .differences(Set.of(""), index)
                    .forEach(index::put);
            peers = new PeerPull(link, index, drafts);
            changes = new FolderPull(
                    link, FileQuestion.getDefaultInstance(), new FolderPull.Target(index, drafts, sharedIndex, cache));
        } catch (IOException | RuntimeException failure) {
            watch.close();
            slot.close();
            throw failure;
        }
    }

    /** Makes the copy equal to the program's folder, whatever an earlier program has left in it. */
    void fill() throws IOException {
        reached(changes.pull(_ -> true));
        if (!index.isWorthSaving() && Files.exists(slot.index())) return;
        index.save(slot.index());
        index.save(sharedIndex);
    }

    private void reached(long pulled) throws IOException {
        own.reached(pulled);
        versions.heard(link.program(), pulled);
        version = pulled;
    }

    List<String> withheld() {
        return changes.withheld();
    }

    void await(long wanted) {
        if (!lacks(wanted)) return;
        if (!link.hasEnded())
            runUnlessEnded(() -> {
                if (!lacks(wanted) || link.hasEnded()) return;
                returnChanges();
                var open = new OpenFiles(index.root());
                reached(changes.pull(entry -> admits(entry, open)));
            });
        if (link.hasEnded() && lacks(wanted) && link.canAskCopies()) awaitPeers(wanted);
    }

    /** The copy's own thread does not ask, because the answering tasks may need it. */
    private void awaitPeers(long wanted) {
        synchronized (asking) {
            for (int round = 1; wanted > version; round++) {
                long known = Math.max(versions.of(link.program()), wanted == Long.MAX_VALUE ? 0 : wanted);
                peers.list(PeerQuestion.newBuilder()
                        .setAfterVersion(own.ofProgram())
                        .setKnownVersion(known));
                var missed = new ArrayList<String>();
                run(() -> takeFromPeers().ifPresent(missed::add));
                if (missed.isEmpty()) {
                    version = known;
                    return;
                }
                if (round == FolderPull.MAX_ROUNDS) throw FileFailures.notSent(new IOException(missed.getFirst()));
            }
        }
    }

    private Optional<String> takeFromPeers() throws IOException {
        var open = new OpenFiles(index.root());
        return peers.apply(entry -> {
            if (!admits(entry, open)) return false;
            left.begin(name, index);
            if (peers.replacesUnseen(entry.getPath())) setAside(entry.getPath());
            else left.forget(name, entry);
            return true;
        });
    }

    /** Only the first conflict of a path fails a task, because nobody is there to correct a service. */
    private void setAside(String path) throws IOException {
        left.setAside(name, path);
        if (lateConflicts.add(path))
            conflict.compareAndSet(
                    null,
                    PrintableText.of(
                            "Work on two nodes has changed " + path
                                    + " after the end of its program. `mobula fetch` gets both versions. Give each task a file of its own"));
    }

    boolean lacks(long wanted) {
        if (wanted <= version) return changes.hasOtherWriters() && !link.hasEnded();
        return !link.hasEnded() || (!PeerPull.isAsking() && !worker.isShutdown());
    }

    /** A file that is being written must stay the same file, or the later writes would be lost. */
    private boolean admits(FileEntry entry, OpenFiles open) throws IOException {
        IndexedFile known = index.get(entry.getPath());
        if (!isUnchanged(entry.getPath())) return false;
        if (known.getEntry().getKind() != FileKind.FILE) return true;
        if (entry.getKind() != FileKind.FILE) return !open.isWritten(entry.getPath());
        if (entry.getIdentity() != known.getEntry().getIdentity()
                && logs.contains(entry.getPath())
                && open.isAppended(entry.getPath()))
            index.put(known.toBuilder()
                    .setEntry(known.getEntry().toBuilder().setIdentity(entry.getIdentity()))
                    .build());
        return true;
    }

    private boolean isUnchanged(String path) throws IOException {
        IndexedFile known = index.get(path);
        Path place = index.root().resolve(path);
        Optional<FileStatus> status = FileStatus.of(place, NOFOLLOW_LINKS);
        FileKind kind = status.map(FileStatus::kind).orElse(FileKind.ABSENT);
        if (kind != known.getEntry().getKind()) return false;
        return kind != FileKind.FILE
                || status.get().isAsIn(known)
                || (status.get().sizeBytes() == known.getEntry().getSizeBytes()
                        && status.get().modifiedNanos() == known.getEntry().getModifiedNanos());
    }

    /** Returns when the program has the files that were closed so far (FILE-1). */
    void publish() {
        if (watch.news() > publishedNews || (hasOpenFiles && runningBodies.get() == 0)) {
            if (!link.hasEnded()) runUnlessEnded(this::returnChanges);
            if (link.hasEnded() && !worker.isShutdown()) run(() -> leaveChanges(path -> !watch.isOpen(path)));
        }
    }

    void throwConflict() {
        String message = conflict.get() == null ? null : conflict.getAndSet(null);
        if (message != null) throw new JobException(ErrorCode.FILE_CONFLICT, message, null);
    }

    private void returnChanges() throws IOException {
        // Somebody who empties the cache must not thereby delete the user's files.
        if (!Files.exists(slot.index()))
            throw new IOException("its copy " + slot.folder() + " was deleted. Start the program again");
        long news = watch.news();
        boolean isIdle = runningBodies.get() == 0;
        noteLogs();
        Set<String> suspects = watch.take(path -> isIdle || !watch.isOpen(path));
        try {
            for (int round = 1; !suspects.isEmpty(); round++) {
                if (round > FolderPull.MAX_ROUNDS)
                    throw new IOException(suspects.iterator().next() + " changed whenever the program fetched it");
                suspects = commit(changesAt(suspects));
                var _ = watch.news();
                suspects.removeIf(watch::isOpen); // its new writer returns it
            }
        } finally {
            suspects.forEach(watch::suspect);
        }
        hasOpenFiles = watch.hasSuspects();
        publishedNews = news;
    }

    private void noteLogs() {
        var open = new OpenFiles(index.root());
        for (String path : watch.takeOpened()) if (!logs.contains(path) && open.isAppended(path)) logs.add(path);
    }

    private Map<String, IndexedFile> changesAt(Set<String> suspects) throws IOException {
        var changed = new HashMap<String, IndexedFile>();
        var scan = new FolderScan(
                index, Selection.byRules(index.root(), Selection.Choice.SEND), FolderScan.Links.SKIP_OUTWARD, watch);
        for (IndexedFile file : scan.differences(suspects, index)) {
            String path = file.getEntry().getPath();
            if (file.getEntry().equals(index.entry(path))) index.put(file);
            else changed.put(path, file);
        }
        return changed;
    }

    /** Returns the paths whose bytes the program could not read. */
    private Set<String> commit(Map<String, IndexedFile> changed) throws IOException {
        var unread = new HashSet<String>();
        List<FileEntry> ordered = Entries.inOrder(
                changed.values().stream().map(IndexedFile::getEntry).toList());
        for (List<FileEntry> batch :
                ordered.stream().gather(Gatherers.windowFixed(Drafts.MAX_FILES)).toList()) {
            Commit.Builder commit = Commit.newBuilder().setNumber(++commits);
            var undo = new HashMap<String, IndexedFile>();
            for (FileEntry after : batch) {
                String path = after.getPath();
                commit.addChanges(Change.newBuilder()
                        .setBefore(index.entry(path))
                        .setAfter(after)
                        .setIsAppended(logs.contains(path)));
                if (after.getKind() != FileKind.FILE) logs.remove(path);
                undo.put(path, index.get(path));
                index.put(changed.get(path)); // the program fetches the bytes through the index
            }
            try {
                FileReply reply = link.ask(FileQuestion.newBuilder().setCommit(commit));
                reply.getCommitted().getConflictsList().forEach(message -> conflict.compareAndSet(null, message));
                unread.addAll(reply.getCommitted().getUnreadList());
                undo.keySet().retainAll(unread);
                own.add(
                        commit.getChangesList().stream()
                                .filter(one -> !one.getIsAppended()
                                        && !unread.contains(one.getAfter().getPath()))
                                .toList(),
                        reply.getVersion());
            } finally {
                undo.values().forEach(index::put);
            }
        }
        return unread;
    }

    private interface Work {
        void run() throws IOException;
    }

    /** Work that outlives its program goes on without it. */
    private void runUnlessEnded(Work work) {
        try {
            run(work);
        } catch (JobException failure) {
            if (!link.hasEnded()) throw failure;
        }
    }

    private void run(Work work) {
        try {
            worker.submit(() -> {
                        work.run();
                        return true;
                    })
                    .get();
        } catch (ExecutionException | RejectedExecutionException failure) {

            throw FileFailures.notSent(failure);
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new WaitInterruptedException(
                    ErrorCode.WAIT_INTERRUPTED, "The wait for the program's files was interrupted", cancelled);
        }
    }

    @Override
    public void close() {
        worker.execute(this::release);
        worker.shutdown();
        try {
            var _ = worker.awaitTermination(CLOSE_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Keeps the files that could not be returned, because the next program would delete them. */
    private void leaveChanges(Predicate<String> takes) throws IOException {
        long news = watch.news();
        noteLogs();
        Set<String> suspects = watch.take(takes);
        try {
            Collection<IndexedFile> changed = changesAt(suspects).values();
            if (!changed.isEmpty()) left.add(name, index, changed);
            List<Change> told = changed.stream()
                    .map(IndexedFile::getEntry)
                    .filter(after -> !logs.contains(after.getPath()))
                    .map(after -> Change.newBuilder()
                            .setBefore(index.entry(after.getPath()))
                            .setAfter(after)
                            .build())
                    .toList();
            changed.forEach(index::put);
            if (!told.isEmpty()) own.addLate(told);
        } catch (IOException failure) {
            suspects.forEach(watch::suspect);
            throw failure;
        }
        hasOpenFiles = false;
        publishedNews = news;
    }

    /** Sends the files that the work of earlier programs has left on this node, and returns their paths. */
    List<String> collectLeft(Map<String, Long> newest) {
        await(Long.MAX_VALUE);
        var paths = new ArrayList<String>();
        run(() -> paths.addAll(left.deliver(index, newest, () -> {
            returnChanges();
            throwConflict();
        })));
        return paths;
    }

    private void release() {
        try (slot;
                watch) {
            leaveChanges(_ -> true);
            if (index.isWorthSaving()) index.save(slot.index());
        } catch (IOException failure) {
            LOG.warn("Could not close the copy {}: {}", slot.folder(), failure.toString());
        }
    }
}
