package io.mobula.session.map;

import io.mobula.wire.value.Isolation;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the input on a thread of its own, so that an input that blocks holds back neither earlier items nor their results. */
public final class StreamSource extends ItemSource {
    private final Stream<?> input;
    private final ThreadFactory threads;
    private @Nullable Thread reader;
    private boolean stopped;

    public StreamSource(Stream<?> input, Isolation isolation, ThreadFactory threads) {
        super(isolation);
        this.input = input;
        this.threads = threads;
    }

    @Override
    synchronized void read(Runnable onChange) {
        notifyAll();
        if (reader != null) return;
        reader = threads.newThread(() -> readAll(onChange));
        reader.start();
    }

    private void readAll(Runnable onChange) {
        try {
            // An iterator would first collect all items that a flatMap makes of one element.
            var _ = input.sequential().allMatch(item -> offer(item, onChange));
            end(null);
        } catch (Throwable thrown) {
            end(thrown);
        }
        onChange.run();
    }

    /** Returns when there is room for another item; false if none is wanted. */
    private synchronized boolean offer(@Nullable Object item, Runnable onChange) {
        if (add(item) || isFull()) onChange.run();
        try {
            while (isFull() && !stopped) wait();
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException("The thread that reads the input of a map was interrupted", interrupted);
        }
        return !stopped;
    }

    @Override
    synchronized void stop() {
        stopped = true;
        if (reader != null) reader.interrupt();
    }
}
