package io.mobula.api;

import io.mobula.api.resource.Strategy;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options of a task, and the methods that start a task with them.
 *
 * {@snippet :
 * var fit = mobula.task().name("fit").cpus(2).timeout(Duration.ofMinutes(5)).retry(Retry.times(3).on(IOException.class));
 * ObjectRef<Double> score = fit.submit(() -> Model.fit(data.get(), 0.1).score(data.get()));
 * }
 *
 * <p>Delivery: the body runs at least once, and again if its node dies, up to {@code maxRetries} times. With
 * {@code maxRetries(0)} it runs at most once. Only the result of one attempt is used.
 */
public interface TaskBuilder extends RemoteOptions<TaskBuilder> {
    /**
     * How often the task runs again after a failure of the system, such as a dead node or a lost result. Default 3.
     * With 0, a task whose node died fails with {@code TASK_MAY_HAVE_RUN}. Otherwise the first five attempts that are
     * lost with a silent node do not count, because that node may only have been slow.
     */
    TaskBuilder maxRetries(int count);

    /** When the task runs again after its body has thrown an exception. Default: never. */
    TaskBuilder retry(Retry policy);

    /**
     * The longest time from {@code submit} to the end of the task, retries included. After it the task fails with
     * {@code TASK_TIMED_OUT}. Default: the session's deadline.
     */
    TaskBuilder timeout(Duration limit);

    /** The priority among tasks that wait for the same resources. Default: the session's priority. */
    TaskBuilder priority(Priority priority);

    /**
     * How tasks with these options are distributed over the nodes. {@link Strategy#PACK}, the default, first fills few
     * nodes to half of their resources, and then all nodes evenly. {@link Strategy#SPREAD} uses all nodes evenly from
     * the first task on. With both, a task prefers the node that already stores most of its arguments.
     *
     * <p>Failure: {@code IllegalArgumentException} for {@code STRICT_PACK} and {@code STRICT_SPREAD}, which only
     * placement groups support.
     */
    TaskBuilder strategy(Strategy strategy);

    /** The task also waits for these refs, without using their values. If one of them fails, the task fails. */
    TaskBuilder after(ObjectRef<?>... refs);

    /**
     * Starts the task and returns at once. Throws {@code CaptureException} if the body cannot be sent to another
     * process.
     */
    @CanIgnoreReturnValue
    <R extends @Nullable Object> ObjectRef<R> submit(Task<? extends R> body);

    /**
     * Starts a task without a result and returns at once. The value of the ref is null. Throws {@code CaptureException}
     * if the body cannot be sent to another process.
     */
    @CanIgnoreReturnValue
    @SuppressWarnings({"UnusedTypeParameter", "TypeParameterNaming"}) // see Action
    <NoResult extends Void> ObjectRef<Void> submit(Action body);

    /**
     * Starts a task that returns a list, and gives each element of the list a ref of its own. The elements are stored
     * on the node where the task ran.
     *
     * <p>For results of different types, return a record and read its parts with {@link ObjectRef#map}.
     *
     * <p>Delivery: all values come from one attempt. The refs get their values when the task has ended, or all fail
     * together. Cancelling one ref cancels the task.
     *
     * <p>Failure: every ref throws {@code TaskFailedException} if the list does not have exactly {@code count}
     * elements. If the node of a result dies after the task has ended, the result is lost: unlike a result of
     * {@code submit} it is not computed again. {@link Mobula#persist} protects it.
     *
     * @param count 1 to {@value StreamBuffer#MOST_ELEMENTS}
     */
    @CanIgnoreReturnValue
    <R extends @Nullable Object> List<ObjectRef<R>> submitMany(int count, Task<? extends List<? extends R>> body);

    /**
     * {@link Mobula#map} with these options. Each running batch reserves the resources. {@link #retry} applies to each
     * item, and {@link #timeout} to the whole map, from this call on.
     *
     * <p>Failure: {@code IllegalArgumentException} with {@code isolated} or {@link #buffer}.
     */
    @CanIgnoreReturnValue
    default <T extends @Nullable Object, R extends @Nullable Object> List<R> map(
            Iterable<T> items, Fn<? super T, ? extends R> function) {
        throw new UnsupportedOperationException(getClass().getName() + " has no parallel map");
    }

    /** {@link Mobula#mapLazily} with these options, which apply as in {@link #map}. */
    default <T extends @Nullable Object, R extends @Nullable Object> Stream<R> mapLazily(
            Stream<T> items, Fn<? super T, ? extends R> function) {
        throw new UnsupportedOperationException(getClass().getName() + " has no parallel map");
    }

    /**
     * How many elements a {@link #stream} task may emit before its consumer takes them. Default:
     * {@link StreamBuffer#DEFAULT}.
     */
    TaskBuilder buffer(StreamBuffer buffer);

    /**
     * Starts a task that delivers elements while it runs; returns at once. Throws {@code CaptureException} if the body
     * cannot be sent to another process.
     */
    <T> ObjectStream<T> stream(StreamTask<T> body);
}
