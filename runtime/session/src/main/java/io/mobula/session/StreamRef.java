package io.mobula.session;

import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.GetTimeoutException;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.core.owner.TaskEvent;
import io.mobula.process.Cell;
import io.mobula.process.LocalProcess;
import io.mobula.process.RefRegistry;
import java.lang.ref.Cleaner;
import java.time.Duration;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** The runtime's {@link ObjectStream}: a queue of arrived elements, and the cell that ends with the task. */
public final class StreamRef<T> implements ObjectStream<T> {
    private final CellRef<Long> end;
    private final ElementQueue<T> queue;
    private final Cleaner.Cleanable closing;

    StreamRef(CellRef<Long> end, ElementQueue<T> queue) {
        this.end = end;
        this.queue = queue;
        LocalProcess process = process();
        Cell cell = end.cell;
        cell.onEnd(_ -> queue.wake());
        this.closing = RefRegistry.whenCollected(this, () -> {
            queue.close();
            if (!cell.isDone())
                process.core().tasks().tell(new TaskEvent.GivenUp(cell.number, new Failure.Cancelled()));
        });
    }

    public ObjectRef<?> end() {
        return end;
    }

    private LocalProcess process() {
        return end.session().runtime().process();
    }

    /** The next element, or null at the end. Throws the task's failure. */
    private @Nullable CellRef<T> take() {
        for (; ; ) {
            CellRef<T> next = poll();
            if (next != null) return next;
            if (isOver()) return null;
            var _ = BlockingWaits.forElements(process(), end.cell, queue, Long.MAX_VALUE);
        }
    }

    private @Nullable CellRef<T> poll() {
        return queue.poll(taken -> process().core().tasks().tell(new TaskEvent.ElementsTaken(end.cell.number, taken)));
    }

    /** Whether the stream has ended and all elements were taken. Throws the task's failure. */
    private boolean isOver() {
        if (queue.isClosed()) return true;
        Outcome outcome = end.cell.outcome();
        if (outcome == null || !queue.isEmpty()) return false; // the cell ends only after all elements have arrived
        if (outcome instanceof Outcome.Failed(Failure failure))
            throw end.session().exception(failure, end.cell);
        return true;
    }

    /** Reads the value and releases the object. */
    private static <T> T value(CellRef<T> ref) {
        try {
            return ref.get();
        } finally {
            ref.release();
        }
    }

    @Override
    public Optional<T> next(Duration atMost) {
        long deadline = System.nanoTime() + Math.max(0, CellRef.nanos(atMost));
        for (; ; ) {
            CellRef<T> next = poll();
            if (next != null) return Optional.of(value(next));
            if (isOver()) return Optional.empty();
            if (!BlockingWaits.forElements(process(), end.cell, queue, deadline)) {
                throw new GetTimeoutException(
                        ErrorCode.GET_TIMED_OUT,
                        "No further element of " + end.cell.name() + " came within " + atMost.toMillis()
                                + " ms; the task continues: " + end.explain().summary(),
                        null);
            }
        }
    }

    /** See {@link io.mobula.api.spi.MobulaProvider#first}. */
    public CompletableFuture<Optional<T>> first(Executor forInline) {
        Executor whenArrived = taking -> queue.afterFirstWake(() -> {
            try {
                (queue.isNextInline() ? forInline : ForkJoinPool.commonPool()).execute(taking);
            } catch (RejectedExecutionException ended) {
                ForkJoinPool.commonPool().execute(taking);
            }
        });
        return CompletableFuture.supplyAsync(() -> Optional.ofNullable(take()).map(StreamRef::value), whenArrived);
    }

    @Override
    public Iterator<T> iterator() {
        return new Pass<>(StreamRef::value);
    }

    @Override
    public Iterable<ObjectRef<T>> refs() {
        return () -> new Pass<ObjectRef<T>>(ref -> ref);
    }

    @Override
    public Stream<T> stream() {
        int traits = Spliterator.ORDERED | Spliterator.NONNULL;
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(iterator(), traits), false)
                .onClose(this::close);
    }

    @Override
    public void close() {
        closing.clean();
    }

    @Override
    public String toString() {
        return "ObjectStream(" + end.cell + ", " + end.state() + ")";
    }

    /** Iterates over the elements, as values or as refs. */
    private final class Pass<V> implements Iterator<V> {
        private final Function<CellRef<T>, V> given;
        private @Nullable CellRef<T> next;

        Pass(Function<CellRef<T>, V> given) {
            this.given = given;
        }

        @Override
        public boolean hasNext() {
            if (next == null) next = take();
            return next != null;
        }

        @Override
        public V next() {
            if (!hasNext()) throw new NoSuchElementException(end.cell.name() + " has no further element");
            CellRef<T> present = next;
            next = null;
            if (present == null) throw new NoSuchElementException();
            return given.apply(present);
        }
    }
}
