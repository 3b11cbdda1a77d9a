package io.mobula.session;

import io.mobula.api.ObjectRef;
import io.mobula.api.Ready;
import io.mobula.process.Cell;
import io.mobula.session.error.InterruptedWaits;
import io.mobula.session.progress.ProgressLine;
import io.mobula.session.progress.ProgressText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Waits for some of many refs. */
final class MultiRefWait<T> {
    private final List<CellRef<T>> refs = new ArrayList<>();

    @SuppressWarnings("unchecked") // a ref only yields values of type T, so it can be read as a ref of T
    MultiRefWait(Collection<? extends ObjectRef<? extends T>> refs) {
        for (ObjectRef<? extends T> ref : refs) {
            var known = (CellRef<T>) ref;
            known.runtime().process().requestOutcome(known.cell);
            this.refs.add(known);
        }
    }

    static <T extends @Nullable Object> List<T> values(Collection<? extends ObjectRef<? extends T>> given) {
        List<ObjectRef<? extends T>> refs = List.copyOf(given);
        var values = new ArrayList<T>(refs.size());
        try (var _ = progress(refs, refs.size())) {
            for (ObjectRef<? extends T> ref : refs) values.add(ref.get());
        }
        return values;
    }

    /** Null unless the program itself waits for several of its tasks. */
    private static @Nullable ProgressLine progress(List<? extends ObjectRef<?>> refs, int count) {
        if (count < 2 || RunningTask.current() != null || !(refs.getFirst() instanceof CellRef<?> first)) return null;
        String name = first.cell.name();
        if (first.cell.isUnlisted) return null;
        boolean isMixed =
                refs.getLast() instanceof CellRef<?> last && !last.cell.name().equals(name);
        return new ProgressLine(
                first.runtime().process().timers(),
                new ProgressText(isMixed ? name + " and others" : name, "tasks", Optional.of((long) count)),
                () -> Math.min(count, ended(refs)));
    }

    Ready<T> first(int count, Duration atMost) {
        if (count < 0 || count > refs.size())
            throw new IllegalArgumentException("cannot wait for " + count + " of " + refs.size() + " refs");
        if (ended(refs) < count) waitFor(count, System.nanoTime() + CellRef.nanos(atMost));
        var ready = new ArrayList<ObjectRef<T>>();
        var pending = new ArrayList<ObjectRef<T>>();
        for (CellRef<T> ref : refs) (ready.size() < count && ref.cell.isDone() ? ready : pending).add(ref);
        if (!ready.isEmpty()) refs.getFirst().awaitFiles();
        return new Ready<>(List.copyOf(ready), List.copyOf(pending));
    }

    private static int ended(List<? extends ObjectRef<?>> refs) {
        int ended = 0;
        for (ObjectRef<?> ref : refs) if (ref instanceof CellRef<?> known && known.cell.isDone()) ended++;
        return ended;
    }

    private void waitFor(int count, long deadlineNanos) {
        Thread waiter = Thread.currentThread();
        var missing = new AtomicInteger(count);
        var registration = new Cell.Registration(_ -> {
            if (missing.decrementAndGet() == 0) LockSupport.unpark(waiter);
        });
        for (CellRef<T> ref : refs) ref.cell.onEnd(registration);
        RunningTask running = RunningTask.current();
        if (running != null) running.blocked();
        try (var _ = progress(refs, count)) {
            for (long left; missing.get() > 0 && (left = deadlineNanos - System.nanoTime()) > 0; ) {
                if (waiter.isInterrupted())
                    throw InterruptedWaits.exception("Waiting for " + count + " of " + refs.size() + " refs");
                LockSupport.parkNanos(this, left);
            }
        } finally {
            registration.cancel();
            if (running != null) running.resumed();
        }
    }

    Iterable<ObjectRef<T>> asCompleted() {
        return Arrivals::new;
    }

    private final class Arrivals implements Iterator<ObjectRef<T>> {
        private final LinkedBlockingQueue<ObjectRef<T>> arrived = new LinkedBlockingQueue<>();
        private int left = refs.size();

        Arrivals() {
            for (CellRef<T> ref : refs) ref.cell.onEnd(_ -> arrived.add(ref));
        }

        @Override
        public boolean hasNext() {
            return left > 0;
        }

        @Override
        public ObjectRef<T> next() {
            if (left == 0) throw new NoSuchElementException("all " + refs.size() + " refs have already been returned");
            RunningTask running = RunningTask.current();
            if (running != null) running.blocked();
            try {
                ObjectRef<T> next = arrived.take();
                left--;
                refs.getFirst().awaitFiles();
                return next;
            } catch (InterruptedException e) {
                throw InterruptedWaits.exception("asCompleted");
            } finally {
                if (running != null) running.resumed();
            }
        }
    }
}
