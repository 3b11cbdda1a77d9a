package io.mobula.workflow.folder;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Works on many files at once, because each waits for a disk or a server. */
public final class Parallel {
    private static final Logger LOG = LoggerFactory.getLogger(Parallel.class);
    private static final int MAX_THREADS = 16;
    private static final int ITEMS_PER_REPORT = 20_000;

    /** The work for one item. */
    @FunctionalInterface
    public interface Action<T> {
        void accept(T item) throws IOException;
    }

    private Parallel() {}

    /**
     * Begins no further item after a failure, and throws the first failure when all threads have ended.
     *
     * @param verb for the progress in the log, such as "Stored"
     */
    public static <T> void forEach(List<T> items, String verb, Action<T> action) throws IOException {
        if (items.size() <= 1) {
            for (T item : items) action.accept(item);
            return;
        }
        List<T> all = new ArrayList<>(items);
        var next = new AtomicInteger();
        var failure = new AtomicReference<@Nullable Throwable>();
        Runnable worker = () -> {
            try {
                for (int i; failure.get() == null && (i = next.getAndIncrement()) < all.size(); ) {
                    if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException("Interrupted");
                    action.accept(all.get(i));
                    if ((i + 1) % ITEMS_PER_REPORT == 0) LOG.info("{} {} of {} files", verb, i + 1, all.size());
                }
            } catch (IOException | RuntimeException | Error thrown) {
                failure.compareAndSet(null, thrown);
            }
        };
        int count = Math.min(MAX_THREADS, all.size());
        try (var threads = Executors.newFixedThreadPool(count)) {
            for (int i = 0; i < count; i++) threads.execute(worker);
        }
        switch (failure.get()) {
            case IOException thrown -> throw thrown;
            case RuntimeException thrown -> throw thrown;
            case Error thrown -> throw thrown;
            case null, default -> {}
        }
        // An interrupt also drops the workers that have not begun.
        if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException("Interrupted");
    }
}
