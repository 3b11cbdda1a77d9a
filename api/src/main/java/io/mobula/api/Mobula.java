package io.mobula.api;

import io.mobula.api.spi.KeyHandles;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.RunStorage;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A session with a Mobula cluster, or with a node embedded in this JVM. It starts tasks and actors, and stores objects.
 *
 * {@snippet :
 * try (Mobula mobula = Mobula.connect()) {
 *   ObjectRef<Digits> data = mobula.put(Digits.load());
 *   ObjectRef<Model> model = mobula.submit(() -> Model.fit(data.get(), 0.1));
 *   ObjectRef<Double> score = mobula.submit(() -> model.get().score(data.get()));
 *   System.out.println(score.get());
 * }
 * }
 *
 * <p>The code of a task is called its body; {@link Task} says what a body may be and what it may capture. A body may
 * also capture the session: inside the task, the captured variable is the task's own session, and what it submits are
 * children of the task. {@link #connect()} returns that same session inside a task, and closing it there does nothing.
 *
 * <p>Thread safety: all methods may be called from any thread. {@code submit} and {@code put} return without waiting
 * for the cluster's answer; {@code get}, {@code getAll} and {@code await} wait. If this process already has too much
 * unfinished work, {@code submit} first waits until some of it has ended.
 *
 * <p>Failure: after {@link #close()} every method that starts work throws {@code SessionException}. A body or a value
 * that cannot be sent to another process is refused at once, with {@code CaptureException} or {@code ValueException}.
 */
public interface Mobula extends AutoCloseable {
    /**
     * Connects with {@link ConnectOptions#defaults()}: to the cluster at {@code MOBULA_ADDRESS}, or, if that variable
     * is not set, to the cluster of {@code mobula cluster up --hosts}, or else to a node embedded in this JVM.
     */
    static Mobula connect() {
        return connect(ConnectOptions.defaults());
    }

    /**
     * Connects with these options.
     *
     * <p>Failure: {@code ConnectionException} if the cluster cannot be reached or refuses the connection,
     * {@code StartException} if an embedded node cannot start.
     */
    static Mobula connect(ConnectOptions options) {
        return Providers.get().connect(options);
    }

    /** The session of the task that runs on this thread. Throws {@link IllegalStateException} if no task runs on it. */
    static Mobula current() {
        return Providers.get().current();
    }

    /**
     * Starts a task with default options and returns at once with a ref to its future result.
     *
     * <p>Cost: tens of nanoseconds to read the lambda, and the encoding of the values that it captures. A captured
     * value larger than 100 KiB is stored once as an object, and the task carries a ref to it.
     */
    @CanIgnoreReturnValue
    <R extends @Nullable Object> ObjectRef<R> submit(Task<? extends R> body);

    /** Starts a task that has no result. The value of the ref is null. */
    @CanIgnoreReturnValue
    @SuppressWarnings({"UnusedTypeParameter", "TypeParameterNaming"}) // see Action
    <NoResult extends Void> ObjectRef<Void> submit(Action body);

    /**
     * Starts a task that delivers elements while it runs, with default options; returns at once.
     *
     * <p>Close the stream after use: {@code try (ObjectStream<T> elements = mobula.stream(body)) { … }}.
     */
    <T> ObjectStream<T> stream(StreamTask<T> body);

    /**
     * Applies a function to all items in parallel, waits, and returns the results in the order of the items. Items and
     * results may be null.
     *
     * {@snippet :
     * List<Integer> lengths = mobula.map(List.of("manta", "ray"), String::length);
     * }
     *
     * <p>The items run in batches, whose sizes follow their measured time. So an item may take a microsecond or an hour.
     * This thread reads the items as they are needed, and copies each at once. The function may capture what a
     * {@link Task} may, but must not change it. Large captured values are sent to each node once.
     *
     * <p>Delivery: at least once for each item. If a node dies, its batches run again.
     *
     * <p>Failure: {@code TaskFailedException} for the first item, in their order, for which the function throws. Its
     * cause is the function's exception, and its context has the index as {@code "item"}. Later items are cancelled, but
     * some may have run.
     */
    @CanIgnoreReturnValue
    default <T extends @Nullable Object, R extends @Nullable Object> List<R> map(
            Iterable<T> items, Fn<? super T, ? extends R> function) {
        return task().map(items, function);
    }

    /**
     * Like {@link #map}, for items or results that do not fit into memory, or never end. The work starts when the
     * returned stream is read, and stays a bounded distance ahead of its reader.
     *
     * {@snippet :
     * try (Stream<Integer> lengths = mobula.mapLazily(Files.lines(file), String::length)) {
     *   lengths.limit(10).forEach(System.out::println);
     * }
     * }
     *
     * <p>Closing the stream cancels the remaining work, and closes {@code items}.
     *
     * <p>Thread safety: another thread reads {@code items}, so results arrive also while that stream blocks.
     *
     * <p>Failure: an exception of the function or of {@code items} is thrown after the results of all earlier items.
     */
    default <T extends @Nullable Object, R extends @Nullable Object> Stream<R> mapLazily(
            Stream<T> items, Fn<? super T, ? extends R> function) {
        return task().mapLazily(items, function);
    }

    /**
     * Stores a value once, so that many tasks can read it through the ref.
     *
     * <p>Cost: arrays, buffers and memory segments are copied once into the store, and once more for each reader. The
     * exception is a large read-only buffer ({@code asReadOnlyBuffer()}) or read-only {@code MemorySegment} inside the
     * value: readers get a view of the store's memory, which is kept for as long as they use it. A value may be larger
     * than 2 GiB; only the parts of it that are not arrays, buffers or segments must stay below that together.
     *
     * <p>Failure: {@code ObjectStoreFullException} if the store stays full. The process that put the value owns it: the
     * value is removed when that process ends. A lost value cannot be computed again; {@link #object()} can keep copies
     * on several nodes.
     */
    <T extends @Nullable Object> ObjectRef<T> put(T value);

    /** Options for {@code put}: {@code mobula.object().replicas(2).put(model)}. */
    PutBuilder object();

    /**
     * Keeps copies of a value on at least two nodes, so that it survives the death of one. Use it for results that are
     * too expensive to compute again, or that must not be computed twice.
     *
     * <p>The future completes when two nodes have a copy. If the value does not exist yet, its task is waited for. If
     * one of these nodes later dies or is drained, another node gets a copy. The value is still removed when its owner
     * ends, the process that submitted the task or put the value. In an embedded process there is only one copy.
     *
     * <p>Failure: the future fails with the task's failure, or with {@code PlacementException} if fewer than two nodes
     * can take the value. A small value travels inside messages and is stored at its owner alone; it counts as kept.
     */
    CompletableFuture<Void> persist(ObjectRef<?> ref);

    /** Options for {@code submit}, {@code map} and {@code stream}: {@code mobula.task().cpus(2).submit(body)}. */
    TaskBuilder task();

    /**
     * Starts an actor with default options and returns at once. An actor is an object that lives on a node and keeps
     * its state between calls.
     */
    <A> ActorHandle<A> start(ActorFactory<? extends A> factory);

    /** Options for {@code start}: {@code mobula.actor().name("hits").maxRestarts(3).start(Counter::new)}. */
    ActorBuilder actor();

    /**
     * Finds the living actor with this name in the session's namespace.
     *
     * <p>Failure: {@code IllegalArgumentException} if the actor is not a {@code type}; the message names its class.
     * {@code CodeException} if {@code type} is the class of a detached actor, and this program has other code for it.
     */
    <A> Optional<ActorHandle<A>> find(Class<A> type, String name);

    /**
     * The actors by key with this name in the session's namespace, whether they are defined yet or not. This sends no
     * message.
     */
    default <A> ActorsByKey<A> byKey(Class<A> type, String name) {
        return KeyHandles.of(this, type, name);
    }

    /**
     * Options for a placement group, resources that are reserved together:
     * {@code mobula.group().bundles(2, Resources.cpus(1)).reserve(atMost)}.
     */
    GroupBuilder group();

    /**
     * Waits for all refs and returns their values in the same order. If some fail, throws the failure of the first of
     * them in that order.
     */
    @CanIgnoreReturnValue
    <T extends @Nullable Object> List<T> getAll(Collection<? extends ObjectRef<? extends T>> refs);

    /**
     * Combines many refs into one. A body that captures it starts when all of them have values. It fails as soon as one
     * of them fails.
     */
    <T extends @Nullable Object> ObjectRef<List<T>> all(Collection<? extends ObjectRef<? extends T>> refs);

    /**
     * Waits until {@code count} refs have ended or the time is up. It throws in neither case, and lists at most
     * {@code count} refs as ready.
     */
    @CanIgnoreReturnValue
    <T extends @Nullable Object> Ready<T> await(
            Collection<? extends ObjectRef<? extends T>> refs, int count, Duration atMost);

    /**
     * Returns the refs in the order in which they end, with a value or a failure. The iterator's {@code next} waits for
     * the next one.
     */
    <T extends @Nullable Object> Iterable<ObjectRef<T>> asCompleted(Collection<? extends ObjectRef<? extends T>> refs);

    /**
     * This session with a deadline for all tasks submitted through it, and for their children. It can only shorten a
     * deadline that the session already has.
     */
    Mobula withDeadline(Duration fromNow);

    /** This session with another priority for all tasks submitted through it, and for their children. */
    Mobula withPriority(Priority priority);

    /**
     * This session with another namespace for the names of actors. The default namespace is called {@code default}, and
     * all jobs of a project share it.
     */
    Mobula withNamespace(String name);

    /** The nodes of the cluster and their resources. */
    Cluster cluster();

    /** The stored secrets. */
    default Secrets secrets() {
        return RunStorage.of(this).secrets();
    }

    /**
     * Ends the job. Tasks that still run are cancelled, and one log line says how many. Does nothing inside a task, and
     * on a session made by {@code withDeadline}, {@code withPriority} or {@code withNamespace}.
     */
    @Override
    void close();
}
