package io.mobula.system;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Runs a blocking action for several items at a time, so that waits for disks and other processes overlap. */
public final class Concurrently {
    private static final int THREADS = 6;

    private Concurrently() {}

    /**
     * Returns when the action has ended for all items. Throws the exception of the first item in the list that fails;
     * then, and after an interrupt, running actions are interrupted and no further ones begin.
     *
     * @param name the name of the threads
     */
    public static <T> void forEach(String name, List<T> items, Consumer<T> action) throws InterruptedException {
        ExecutorService threads =
                Executors.newFixedThreadPool(THREADS, Threads.daemon(name).factory());
        try {
            var ends = new ArrayList<Future<?>>();
            for (T item : items) ends.add(threads.submit(() -> action.accept(item)));
            for (Future<?> end : ends) end.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Error error) throw error;
            throw (RuntimeException) failed.getCause();
        } finally {
            threads.shutdownNow();
        }
    }
}
