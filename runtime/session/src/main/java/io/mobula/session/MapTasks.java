package io.mobula.session;

import io.mobula.api.Fn;
import io.mobula.api.ObjectRef;
import io.mobula.api.StreamBuffer;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.MapBatch;
import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.control.ClusterView;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Selector;
import io.mobula.session.error.FailureMessages;
import io.mobula.session.error.InterruptedWaits;
import io.mobula.session.map.BatchTasks;
import io.mobula.session.map.ItemSource;
import io.mobula.session.map.Items;
import io.mobula.session.map.IteratorSource;
import io.mobula.session.map.MapResults;
import io.mobula.session.map.ParallelMap;
import io.mobula.session.map.StreamSource;
import io.mobula.system.Threads;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts a parallel map, and submits its batches. */
final class MapTasks implements BatchTasks {

    /** One map may fill this part of the heap, or of the object store. */
    private static final int MEMORY_DIVISOR = 8;

    /** Reads the answers, so that refs and sessions in them do not get the map's deadline. */
    private final MobulaSession caller;

    /** Submits the tasks. */
    private final MobulaSession session;

    private final TaskSettings settings;
    private final String name;
    private final RetryRule retry;
    private final ObjectRef<Fn<@Nullable Object, ?>> function;
    private final MapProgressReports progress;

    /** @param total the number of items, if it is known */
    @SuppressWarnings("unchecked") // the function gets only the items of its map
    MapTasks(MobulaSession caller, TaskSettings given, Fn<?, ?> function, Optional<Long> total) {
        if (given.remote().isolation().isPresent())
            throw new IllegalArgumentException("A map cannot be isolated(…), because its items share tasks."
                    + " Submit a task for each item, or use an ActorPool of isolated actors");
        if (!given.buffer().equals(StreamBuffer.DEFAULT))
            throw new IllegalArgumentException("buffer(…) is only for stream(…). A map limits its memory by itself");
        Body body = Body.of(function);
        name = given.remote().name().orElseGet(() -> "map of " + body.taskName());
        caller.checkBody(body);
        caller.runtime().payloads().check(body);
        this.caller = caller;
        session = caller.withOwnIds(given.deadlineNanos(caller.deadlineNanos()));
        settings = given.ofBatches(name, List.copyOf(Dependencies.of(body, given.after(), caller.runtime())));
        retry = TaskSettings.rule(given.retry());
        this.function = put((Fn<@Nullable Object, ?>) function, " function");
        progress = new MapProgressReports(session, name, total);
    }

    <R extends @Nullable Object> List<R> map(Iterable<?> items) {
        return MapResults.list(
                over(new IteratorSource(items.iterator(), payloads().isolation())));
    }

    <R extends @Nullable Object> Stream<R> mapLazily(Stream<?> items) {
        var source = new StreamSource(items, payloads().isolation(), MapTasks::inputThread);
        return MapResults.<R>stream(over(source)).onClose(items::close);
    }

    /** The thread runs the caller's code, so it gets the caller's task and class loader. */
    private static Thread inputThread(Runnable reading) {
        Thread thread = Threads.daemon("mobula-map-input").unstarted(RunningTask.inCurrent(reading));
        thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        return thread;
    }

    private ParallelMap over(ItemSource source) {
        long memory = Math.min(
                Runtime.getRuntime().maxMemory(), payloads().storeBytes().orElse(Long.MAX_VALUE));
        return new ParallelMap(source, this, memory / MEMORY_DIVISOR);
    }

    private Payloads payloads() {
        return session.runtime().payloads();
    }

    private <T> ObjectRef<T> put(T value, String suffix) {
        CellRef<T> ref = session.newObject(name + suffix);
        var _ = payloads().seal(value, ref.cell);
        return ref;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int slots() {
        RemoteSettings remote = settings.remote();
        Demand demand = Demands.of(remote.resources(), remote.selector(), Selector.ANY);
        Demand each = demand.resources();
        if (remote.bundle().isPresent())
            return each.timesIn(remote.bundle().get().demand());
        int slots = 0;
        for (ClusterView.Node node : session.runtime().view().nodes())
            if (demand.fitsIn(node.capacity())) slots += each.timesIn(node.capacity());
        return Math.max(1, slots);
    }

    /** The items are an object, because only the garbage collector would free large captured values. */
    @Override
    public Started start(Items items, long maxResultBytes, Runnable onEnd) {
        ObjectRef<Object> stored = put(items.values().pack(), " items");
        Body body = Body.of(new MapBatch(function, stored, retry, maxResultBytes));
        CellRef<MapBatch.Answer> answer = session.launch(body, settings, Optional.empty());
        answer.cell.onEnd(_ -> onEnd.run());
        return new Started() {
            @Override
            public boolean hasEnded() {
                return answer.cell.isDone();
            }

            @Override
            public MapBatch.Answer answer() {
                if (answer.await() instanceof Outcome.Failed(var failure))
                    throw FailureMessages.ofBatch(failure, name, items.toString(), new SessionFailureContext(caller));
                var read = (MapBatch.Answer) Objects.requireNonNull(
                        answer.reading(found -> payloads().open(found, caller)));
                progress.add(read);
                return read;
            }

            @Override
            public void close() {
                answer.cancel();
                answer.release();
                stored.release();
            }
        };
    }

    @Override
    public void checkMayContinue() {
        progress.isRead();
        if (session.lifecycle().endReason().isPresent()) throw session.endOf(name);
        if (Thread.currentThread().isInterrupted()) throw InterruptedWaits.exception("Waiting for " + name);
        if (session.deadlineNanos() != Long.MAX_VALUE && System.nanoTime() - session.deadlineNanos() >= 0)
            throw FailureMessages.exception(new Failure.DeadlinePassed(), name, new SessionFailureContext(caller));
    }

    @Override
    public void await(Semaphore news, long nanos) {
        Runnable resume = BlockingWaits.lendCpus();
        try {
            var _ = news.tryAcquire(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            throw InterruptedWaits.exception("Waiting for " + name);
        } finally {
            resume.run();
        }
    }

    @Override
    public void close() {
        progress.close();
        function.release();
    }
}
