package io.mobula.journal;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A journal in a local folder. Several processes, and several sessions of one JVM, may use the folder at once.
 *
 * <p>Failure: {@code JOURNAL_DAMAGED} if acknowledged data is missing or changed; {@code SESSION_CLOSED} after
 * {@link #close}; {@link UncheckedIOException} if the disk fails.
 *
 * <p>Cost: opening reads all files, unless this JVM has the folder open. Names and headers stay in the heap, with 8 to
 * 12 bytes for each record. Interrupts neither end nor harm a call.
 */
public final class FolderJournal implements Journal, AutoCloseable {
    private static final class Shared {
        final FolderWriter writer;
        int users;

        Shared(FolderWriter writer) {
            this.writer = writer;
        }
    }

    /** The open folders of this JVM, by their real paths. Guarded by itself. */
    private static final Map<Path, Shared> OPEN = new HashMap<>();

    private final Path folder;
    private final Shared shared;
    private final AtomicBoolean closed;
    private final boolean isMonotonic;

    private FolderJournal(Path folder, Shared shared, AtomicBoolean closed, boolean isMonotonic) {
        this.folder = folder;
        this.shared = shared;
        this.closed = closed;
        this.isMonotonic = isMonotonic;
    }

    /** Opens the journal in this folder, and creates both if necessary. Other files in the folder are left alone. */
    public static FolderJournal open(Path folder) {
        return open(folder, SpaceRule.DEFAULT);
    }

    static FolderJournal open(Path folder, SpaceRule rule) {
        try {
            Path real = Files.createDirectories(folder).toRealPath();
            synchronized (OPEN) {
                Shared shared = OPEN.computeIfAbsent(real, _ -> new Shared(FolderWriter.start(real, rule)));
                shared.users++;
                return new FolderJournal(real, shared, new AtomicBoolean(), false);
            }
        } catch (IOException e) {
            throw JournalErrors.unusable(folder, e);
        }
    }

    @Override
    public CompletableFuture<OptionalLong> write(Transaction transaction) {
        return closed.get() ? CompletableFuture.failedFuture(JournalErrors.closed()) : shared.writer.write(transaction);
    }

    /** Its {@link #read} looks for the writes of other processes at most once a millisecond, because that costs as much as the read. */
    @Override
    public Journal monotonic() {
        return new FolderJournal(folder, shared, closed, true);
    }

    @Override
    public Optional<Stream> find(String name) {
        return current().find(name);
    }

    @Override
    public List<Stream> list(String prefix, String after) {
        return current().list(prefix, after);
    }

    @Override
    public Changes changes(String prefix, String after, long transaction) {
        return current().changes(prefix, after, transaction);
    }

    @Override
    public List<byte[]> read(String name, long from) {
        SegmentStore known = shared.writer.store();
        try {
            return (isMonotonic && !closed.get() && known.isRecent() ? known : current()).read(name, from);
        } catch (IOException e) {
            throw JournalErrors.unusable(folder, e);
        }
    }

    @Override
    public CompletableFuture<Void> changed(String name, long version) {
        return current().changed(name, version);
    }

    @Override
    public CompletableFuture<Void> changedIn(String folder, long transaction) {
        return current().changedIn(folder, transaction);
    }

    public long storedBytes(ProjectName project) {
        return current().storedBytes(project);
    }

    /** The files that at least one stream keeps. */
    public Set<SavedValue.File> keptFiles() {
        return current().keptFiles();
    }

    private SegmentStore current() {
        if (closed.get()) throw JournalErrors.closed();
        SegmentStore store = shared.writer.store();
        try {
            store.catchUp();
        } catch (IOException e) {
            throw JournalErrors.unusable(folder, e);
        }
        return store;
    }

    /** Closes the journal. Transactions that were given to {@link #write} before are still committed. */
    @Override
    public void close() {
        if (closed.getAndSet(true)) return;
        synchronized (OPEN) {
            if (--shared.users > 0) return;
            OPEN.remove(folder);
            shared.writer.stop();
        }
    }
}
