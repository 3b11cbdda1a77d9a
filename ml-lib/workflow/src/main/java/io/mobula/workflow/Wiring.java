package io.mobula.workflow;

import io.mobula.api.Action;
import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.CheckReturnValue;
import io.mobula.api.Task;
import io.mobula.run.exec.FanOut;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds steps to the graph of a {@linkplain Workflow#define workflow}. Nothing runs yet: each method returns an
 * {@link Out}, and a body that captures one depends on its step. So a graph cannot have a cycle.
 *
 * <p>When a step fails, those that do not depend on it still run, unless {@link AfterFailure} says otherwise. The
 * workflow fails unless a later step has handled the failure, by running under a {@link Join} rule that allows it.
 *
 * <p>Failure: {@code IllegalArgumentException} for wrong wiring. Thread safety: only within the definition.
 */
public final class Wiring {
    static final Wiring INSTANCE = new Wiring();

    private Wiring() {}

    /** A step that runs a body on a node, at least once. */
    @CanIgnoreReturnValue
    public <R extends @Nullable Object> Out<R> task(String name, Task<? extends R> body) {
        return task(name).run(body);
    }

    @CanIgnoreReturnValue
    @SuppressWarnings({"UnusedTypeParameter", "TypeParameterNaming"}) // see Action
    public <NoResult extends Void> Out<Void> task(String name, Action body) {
        return task(name).run(body);
    }

    /** Options for a task, a sleep, a signal or another workflow: {@code w.task("train").cpus(2).run(body)}. */
    @CheckReturnValue
    public GraphTask task(String name) {
        return new GraphTask(GraphBuilder.begin(name));
    }

    /** Runs the wired steps for all items at the same time, and gives their results in the order of the items. */
    @CanIgnoreReturnValue
    public <T extends @Nullable Object, R extends @Nullable Object> Out<List<R>> map(
            String name, Out<? extends List<T>> items, Function<Out<T>, Out<R>> each) {
        return this.<T>map(name, items).each(each);
    }

    /** Options for a map: {@code w.map("fit", rates).concurrency(4).each(steps)}. */
    @CheckReturnValue
    public <T extends @Nullable Object> GraphMap<T> map(String name, Out<? extends List<T>> items) {
        return new GraphMap<>(GraphBuilder.begin(name), FanOut.DEFAULT, items, false);
    }

    /** Runs the condition as a task, and then the steps of one side. */
    @CanIgnoreReturnValue
    public <R extends @Nullable Object> Out<R> branch(
            String name,
            Task<Boolean> condition,
            Supplier<Out<? extends R>> then,
            Supplier<Out<? extends R>> otherwise) {
        return task(name).branch(condition, then, otherwise);
    }

    /** Options for a loop: {@code w.loop("refine", model).atMost(10).until(Model::isGood).repeat(steps)}. */
    @CheckReturnValue
    public <T extends @Nullable Object> GraphLoop<T> loop(String name, Out<T> first) {
        return new GraphLoop<>(GraphBuilder.begin(name), first, Long.MAX_VALUE, Optional.empty(), Duration.ZERO);
    }

    /** Policies and handlers for several steps together. */
    @CheckReturnValue
    public GraphBlock block(String name) {
        return new GraphBlock(GraphBuilder.begin(name), Optional.empty(), Optional.empty());
    }

    /** A step with the signal's name that waits for it. */
    @CanIgnoreReturnValue
    public <P> Out<P> signal(Signal<P> signal) {
        return task(signal.name()).signal(signal);
    }

    /** Combines many results into one that a body can capture. */
    public <T extends @Nullable Object> Out<List<T>> all(List<? extends Out<? extends T>> results) {
        List<Out<?>> outs = List.copyOf(results);
        return GraphBuilder.current()
                .derive(
                        "all",
                        outs,
                        call -> call.scope()
                                .gather(outs.stream().map(call::value).toList()));
    }

    /** A constant, for places that take an {@link Out}. A body captures constants directly. */
    public <T extends @Nullable Object> Out<T> value(T constant) {
        return GraphBuilder.current()
                .derive(
                        Collections.singletonList(constant),
                        List.of(),
                        call -> call.scope().save(constant, "a constant of the workflow"));
    }

    /** The id of the run, for example {@code nightly-17}. A cached task that captures it is not shared between runs. */
    public Out<String> runId() {
        return GraphBuilder.current()
                .derive(
                        "runId",
                        List.of(),
                        call -> call.scope().save(call.scope().runId(), "the id of the run"));
    }

    /** The time that the run stands for: see {@link Workflows#scheduledFor}. */
    public Out<Instant> scheduledFor() {
        return GraphBuilder.current()
                .derive(
                        "scheduledFor",
                        List.of(),
                        call -> call.scope().save(call.scope().scheduledFor(), "the scheduled time"));
    }

    /** The period whose data the run processes. A run that has none fails. */
    public Out<RunInterval> interval() {
        return GraphBuilder.current().derive("interval", List.of(), call -> {
            RunInterval interval = CodeScope.call(
                    call.scope(), () -> RunInterval.of(call.scope().cause()));
            return call.scope().save(interval, "the interval of the run");
        });
    }

    /** The reason why the run was started, such as the new files or the body of a webhook. */
    public Out<Cause> cause() {
        return GraphBuilder.current()
                .derive(
                        "cause",
                        List.of(),
                        call -> call.scope().save(Cause.of(call.scope().cause()), "the cause of the run"));
    }
}
