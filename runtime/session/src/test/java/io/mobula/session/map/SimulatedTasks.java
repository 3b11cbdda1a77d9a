package io.mobula.session.map;

import io.mobula.api.spi.MapBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.function.LongToIntFunction;

/** A cluster with a virtual clock. Each item says what it costs, and is its own result. */
final class SimulatedTasks implements BatchTasks {
    record Item(int index, long nanos, long resultBytes, boolean fails) {}

    private final LongToIntFunction slotsAt;
    private final Queue<Batch> waiting = new ArrayDeque<>();
    private final Queue<Batch> running = new PriorityQueue<>(Comparator.comparingLong(batch -> batch.endNanos));
    long nowNanos;
    int started;
    int unclosed;
    long fetchedBytes;

    SimulatedTasks(LongToIntFunction slotsAt) {
        this.slotsAt = slotsAt;
    }

    private final class Batch implements Started {
        final MapBatch.Answer answer;
        long endNanos;
        boolean ended;

        Batch(MapBatch.Answer answer) {
            this.answer = answer;
        }

        @Override
        public boolean hasEnded() {
            return ended;
        }

        @Override
        public MapBatch.Answer answer() {
            fetchedBytes += answer.bytes();
            return answer;
        }

        @Override
        public void close() {
            waiting.remove(this);
            running.remove(this);
            unclosed--;
        }
    }

    @Override
    public Started start(Items items, long maxResultBytes, Runnable onEnd) {
        var results = new ArrayList<Object>();
        long nanos = 0;
        long bytes = 0;
        Optional<MapBatch.Failure> failure = Optional.empty();
        while (results.size() < items.count() && nanos < BatchSize.maxNanos(0) && bytes < maxResultBytes) {
            var item = (Item) items.values().get(results.size());
            nanos += item.nanos;
            if (item.fails) {
                failure = Optional.of(new MapBatch.Failure("a node", 1, new ArithmeticException()));
                break;
            }
            bytes += item.resultBytes;
            results.add(item);
        }
        var batch = new Batch(new MapBatch.Answer(results.toArray(), bytes, nanos, 0, failure));
        waiting.add(batch);
        started++;
        unclosed++;
        return batch;
    }

    /** Throws if the map waits although no task runs. */
    @Override
    public void await(Semaphore news, long nanos) {
        while (running.size() < slots() && !waiting.isEmpty()) {
            Batch batch = waiting.remove();
            batch.endNanos = nowNanos + batch.answer.itemNanos();
            running.add(batch);
        }
        nowNanos = Math.min(nowNanos + nanos, running.element().endNanos);
        if (running.element().endNanos == nowNanos) running.remove().ended = true;
    }

    @Override
    public int slots() {
        return slotsAt.applyAsInt(nowNanos);
    }

    @Override
    public String name() {
        return "the map";
    }

    @Override
    public void checkMayContinue() {}

    @Override
    public void close() {}
}
