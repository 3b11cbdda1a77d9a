package io.mobula.session.map;

import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.MapBatch;
import io.mobula.session.error.FailureMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * One run of a map: keeps the cluster busy with batches, and returns their results in order. It works only within
 * {@link #next}, so a slow reader slows the input down.
 *
 * <p>Thread safety: one thread at a time reads, and any thread may close.
 */
public final class ParallelMap {
    /** One batch runs, and one is on its way. The waiting ones also show the autoscaler that there is more work. */
    private static final int TASKS_PER_SLOT = 2;

    /** Bounds how far the other batches get ahead of a slow one. */
    private static final int MAX_PARTS_PER_TASK = 256;

    private static final long MAX_BATCH_BYTES = 8 << 20;

    /** The time until a waiting map notices new nodes, and the end of its session. */
    private static final long MAX_WAIT_NANOS = 200_000_000;

    /** Consecutive items that were read, and whose results were not returned yet. */
    private sealed interface Part {}

    /** The items from {@code from} on need tasks, each with at most {@code maxEach} of them. */
    private record Unsent(Items items, int from, int maxEach) implements Part {}

    private record Sent(Items items, BatchTasks.Started task) implements Part {}

    private record Done(MapBatch.Answer answer) implements Part {}

    /** Always the last part. */
    private record Failed(MobulaException exception) implements Part {}

    private final ItemSource source;
    private final BatchTasks tasks;
    private final long maxHeldBytes;
    private final Semaphore news = new Semaphore(0);
    private final List<Part> parts = new ArrayList<>();
    private BatchSize size = BatchSize.FIRST;
    private int maxTasks;
    private long heldBytes;
    private boolean closed;

    /** @param maxHeldBytes the size of items and results at which the map stops reading ahead */
    public ParallelMap(ItemSource source, BatchTasks tasks, long maxHeldBytes) {
        this.source = source;
        this.tasks = tasks;
        this.maxHeldBytes = maxHeldBytes;
    }

    /** Waits for the next results; empty at the end. The end and each exception close the map. */
    List<@Nullable Object> next() {
        List<@Nullable Object> results = List.of();
        try {
            for (long waitNanos = advance(); waitNanos >= 0; waitNanos = advance()) tasks.await(news, waitNanos);
            results = takeFirst();
            return results;
        } finally {
            if (results.isEmpty()) close();
        }
    }

    /** Does all that is possible now. Returns how long to wait for news; negative if the reader can go on. */
    private synchronized long advance() {
        checkOpen();
        if (parts.isEmpty() && source.isExhausted()) return -1;
        tasks.checkMayContinue();
        news.drainPermits();
        maxTasks = TASKS_PER_SLOT * tasks.slots();
        collectAnswers();
        boolean lacksItems = startTasks();
        if (parts.isEmpty() ? source.isExhausted() : isFirstReady()) return -1;
        return lacksItems ? Math.clamp(source.nanosUntilDue(), 0, MAX_WAIT_NANOS) : MAX_WAIT_NANOS;
    }

    private synchronized List<@Nullable Object> takeFirst() {
        checkOpen();
        if (parts.isEmpty()) return List.of();
        if (parts.getFirst() instanceof Failed(var exception)) throw exception;
        var done = (Done) parts.getFirst();
        replace(0, List.of());
        return new PackedValues(done.answer.results());
    }

    private void checkOpen() {
        if (closed)
            throw new IllegalStateException(tasks.name() + " was closed or has failed, so it has no more results");
    }

    private boolean isFirstReady() {
        return parts.getFirst() instanceof Done || parts.getFirst() instanceof Failed;
    }

    /** Answers for which there is no room stay on their nodes. */
    private void collectAnswers() {
        for (int at = 0; at < parts.size() && (at == 0 || heldBytes < maxHeldBytes); at++) {
            if (!(parts.get(at) instanceof Sent sent) || !sent.task.hasEnded()) continue;
            List<Part> outcome = outcomeOf(sent);
            if (outcome.getLast() instanceof Failed) dropFrom(at + 1);
            replace(at, outcome);
        }
    }

    private List<Part> outcomeOf(Sent sent) {
        MapBatch.Answer answer;
        try {
            answer = sent.task.answer();
        } catch (MobulaException ofWholeTask) {
            return List.of(new Failed(ofWholeTask));
        }
        size = size.after(answer, maxBatchBytes());
        Items items = sent.items;
        int done = answer.count();
        var outcome = new ArrayList<Part>();
        if (done > 0) outcome.add(new Done(answer));
        if (answer.failure().isPresent()) {
            outcome.add(new Failed(FailureMessages.ofItem(
                    tasks.name(),
                    items.first() + done,
                    items.values().get(done),
                    answer.failure().get())));
        } else if (done < items.count()) {
            // The rest may be slow too, whatever other batches measure.
            outcome.add(new Unsent(items, done, Math.ceilDiv(items.count() - done, maxTasks)));
        }
        return outcome;
    }

    /** Starts the earliest items first. Returns whether there is room for more items than the source has now. */
    private boolean startTasks() {
        int open = 0;
        for (Part part : parts) if (part instanceof Sent sent && !sent.task.hasEnded()) open++;
        for (int at = 0; at == 0 || (open < maxTasks && isInWindow(at)); at++) {
            if (at == parts.size()) {
                if (heldBytes >= maxHeldBytes || (at > 0 && parts.getLast() instanceof Failed)) return false;
                Optional<Items> read = source.take(size, maxBatchBytes(), news::release);
                if (read.isEmpty()) return true;
                parts.add(new Unsent(read.get(), 0, read.get().count()));
                heldBytes += read.get().bytes();
            }
            if (parts.get(at) instanceof Unsent unsent) {
                replace(at, start(unsent));
                open++;
            }
        }
        return false;
    }

    /** Working further ahead helps only while the reader waits for a slow batch. */
    private boolean isInWindow(int at) {
        return at <= maxTasks || (!isFirstReady() && heldBytes < maxHeldBytes && at / MAX_PARTS_PER_TASK < maxTasks);
    }

    private List<Part> start(Unsent unsent) {
        int left = unsent.items.count() - unsent.from;
        int count = Math.min(unsent.maxEach, left / Math.max(1, left / size.items())); // leaves no tiny rest
        Items batch = unsent.items.slice(unsent.from, unsent.from + count);
        var sent = new Sent(batch, tasks.start(batch, maxBatchBytes(), news::release));
        return count == left
                ? List.of(sent)
                : List.of(sent, new Unsent(unsent.items, unsent.from + count, unsent.maxEach));
    }

    /** Leaves room for the items and the results of all tasks. */
    private long maxBatchBytes() {
        return Math.clamp(maxHeldBytes / (2L * maxTasks), 1, MAX_BATCH_BYTES);
    }

    private void replace(int at, List<Part> next) {
        Part old = parts.remove(at);
        parts.addAll(at, next);
        heldBytes -= bytesOf(old);
        for (Part part : next) heldBytes += bytesOf(part);
        if (old instanceof Sent sent) sent.task.close();
    }

    private static long bytesOf(Part part) {
        return switch (part) {
            case Unsent(Items items, int from, int _) -> items.bytesOf(items.count() - from);
            case Sent sent -> sent.items.bytes();
            case Done done -> done.answer.bytes();
            case Failed _ -> 0;
        };
    }

    /** Begins with the last part, whose task would otherwise start in place of a cancelled one. */
    private void dropFrom(int at) {
        while (parts.size() > at) replace(parts.size() - 1, List.of());
    }

    /** Cancels the tasks, and stops reading the input. */
    synchronized void close() {
        if (closed) return;
        closed = true;
        source.stop();
        dropFrom(0);
        tasks.close();
        news.release();
    }
}
