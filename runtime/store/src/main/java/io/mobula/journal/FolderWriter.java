package io.mobula.journal;

import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.Transaction;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.nio.channels.FileLock;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;

/**
 * The thread that writes a journal's folder for all sessions of this JVM. It commits all waiting transactions with one
 * forced write. Between commits it reclaims space and looks for the commits of other processes.
 */
final class FolderWriter {
    private static final Logger LOG = LazyLogger.of(FolderWriter.class);
    private static final long POLL_NANOS = 50_000_000;
    private static final long PAUSE_AFTER_FAILURE_NANOS = 60_000_000_000L;
    private static final int BATCH_BYTES = 1 << 20;

    private record Pending(Transaction transaction, int sizeBytes, CompletableFuture<OptionalLong> answer) {}

    private final Path folder;
    private final SpaceRule rule;
    private final Thread thread;
    private final Queue<Pending> queue = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<SegmentStore> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    /** Set under the monitor; nothing is queued afterwards. */
    private volatile boolean stopping;

    // Used by the thread alone.
    private long freeBytes = Long.MAX_VALUE;
    private long firstErasureMillis;
    private long nextUpkeepNanos = System.nanoTime();

    private FolderWriter(Path folder, SpaceRule rule) {
        this.folder = folder;
        this.rule = rule;
        this.thread = Threads.daemon("mobula-journal-writer").unstarted(this::run);
    }

    /** Starts the writer, and returns when it has read the folder. */
    static FolderWriter start(Path folder, SpaceRule rule) {
        var writer = new FolderWriter(folder, rule);
        writer.thread.start();
        try {
            writer.opened.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
        return writer;
    }

    SegmentStore store() {
        return opened.join();
    }

    CompletableFuture<OptionalLong> write(Transaction transaction) {
        var pending = new Pending(transaction, Transactions.checkedSize(transaction), new CompletableFuture<>());
        synchronized (this) {
            if (stopping) return CompletableFuture.failedFuture(JournalErrors.closed());
            queue.add(pending);
        }
        LockSupport.unpark(thread);
        return pending.answer();
    }

    /** Stops the writer, and returns when the queued transactions are answered and the files are closed. */
    void stop() {
        refuseWrites();
        LockSupport.unpark(thread);
        if (!Thread.currentThread().equals(thread)) ended.join();
    }

    private synchronized void refuseWrites() {
        stopping = true;
    }

    private void run() {
        try (var lock = new WriterLock(folder);
                var store = openStore(lock)) {
            try (var _ = lock.acquire()) {
                store.recover();
            }
            FileStore disk = Files.getFileStore(folder);
            firstErasureMillis = lock.createdMillis() + Erasure.INTERVAL.toMillis();
            opened.complete(store);
            while (!stopping || !queue.isEmpty()) {
                int committedBytes = queue.isEmpty() ? 0 : commit(store, lock, disk);
                store.wakeWatchers();
                boolean reclaimed = catchUpAndReclaim(store, lock, committedBytes);
                store.wakeWatchers();
                if (!reclaimed && queue.isEmpty() && !stopping) LockSupport.parkNanos(POLL_NANOS);
            }
        } catch (IOException | RuntimeException | Error e) {
            refuseWrites();
            Throwable failure = withFolderAndRemedy(e);
            if (!opened.completeExceptionally(failure)) LOG.error("The journal of runs in {} has stopped.", folder, e);
            queue.forEach(pending -> pending.answer().completeExceptionally(failure));
        } finally {
            ended.complete(null);
        }
    }

    private SegmentStore openStore(WriterLock lock) throws IOException {
        if (JournalMigration.isNeeded(folder))
            try (var _ = lock.acquire()) {
                JournalMigration.ofFolder(folder, rule);
            }
        return SegmentStore.open(folder, rule.segmentBytes(), SegmentStore.Forcing.EVERY_FRAME);
    }

    /** Commits queued transactions as one batch, and returns its size in bytes. */
    private int commit(SegmentStore store, WriterLock lock, FileStore disk) {
        var batch = new ArrayList<Pending>();
        int bytes = 0;
        while (bytes < BATCH_BYTES && !queue.isEmpty()) {
            batch.add(queue.remove());
            bytes += batch.getLast().sizeBytes();
        }
        try {
            freeBytes = disk.getUsableSpace();
            if (rule.isNearlyFull(freeBytes)) batch.removeIf(this::refuseIfGrowing);
            List<OptionalLong> answers;
            try (var _ = acquire(lock)) {
                store.takeOver();
                answers = store.commit(batch.stream().map(Pending::transaction).toList());
            }
            for (int i = 0; i < batch.size(); i++) batch.get(i).answer().complete(answers.get(i));
        } catch (IOException | RuntimeException | Error e) {
            batch.forEach(pending -> pending.answer().completeExceptionally(withFolderAndRemedy(e)));
            if (e instanceof Error fatal) throw fatal;
        }
        return bytes;
    }

    private boolean refuseIfGrowing(Pending pending) {
        if (Transactions.onlyDeletes(pending.transaction())) return false;
        pending.answer().completeExceptionally(JournalErrors.full(folder.toString(), freeBytes, rule.minFreeBytes()));
        return true;
    }

    /**
     * Reads the commits of other processes and reclaims space, if that is due. Returns whether it has reclaimed space,
     * in which case there may be more to do.
     */
    private boolean catchUpAndReclaim(SegmentStore store, WriterLock lock, int committedBytes) {
        if (System.nanoTime() - nextUpkeepNanos < 0) return false;
        try {
            if (committedBytes == 0) store.catchUp();
            var mark = new Erasure(System.currentTimeMillis(), 0);
            if (!rule.shouldReclaim(store, freeBytes) && !store.isErasing() && !mark.isDue(store, firstErasureMillis))
                return false;
            try (var _ = acquire(lock)) {
                store.takeOver();
                if (mark.isDue(store, firstErasureMillis)) {
                    var _ = store.commit(List.of(mark.transaction()));
                } else if (store.isErasing()) store.erase(rule.stepBytes(committedBytes));
                else if (rule.shouldReclaim(store, freeBytes)) store.reclaim(rule.stepBytes(committedBytes));
            }
            return true;
        } catch (IOException | MobulaException e) {
            LOG.warn("{}", withFolderAndRemedy(e).getMessage());
            nextUpkeepNanos = System.nanoTime() + PAUSE_AFTER_FAILURE_NANOS;
            return false;
        }
    }

    private static FileLock acquire(WriterLock lock) throws IOException {
        var _ = Thread.interrupted(); // a dependent stage may have set the flag, which would close the channels
        return lock.acquire();
    }

    private Throwable withFolderAndRemedy(Throwable failure) {
        return failure instanceof IOException io ? JournalErrors.unusable(folder, io) : failure;
    }
}
