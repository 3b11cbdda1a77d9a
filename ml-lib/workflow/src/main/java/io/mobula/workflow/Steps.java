package io.mobula.workflow;

import io.mobula.api.Action;
import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.CheckReturnValue;
import io.mobula.api.Fn;
import io.mobula.api.Task;
import io.mobula.run.exec.FanOut;
import io.mobula.run.exec.LocalSteps;
import io.mobula.run.exec.Loops;
import io.mobula.run.exec.Policy;
import io.mobula.run.log.Value;
import io.mobula.workflow.internal.Durations;
import io.mobula.workflow.internal.SignalWait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a {@linkplain Workflow#durable durable function}. Each method returns when its step has ended.
 *
 * <p>A step is recognised by its name and by how often that name was used before, so a loop needs no made-up names. The
 * code between steps runs again after a crash and must then take the same way: get times and random numbers from here,
 * and do everything else that can differ inside a task.
 *
 * <p>Failure: a step without a result throws {@link WorkflowException}, which the function may catch. After a cancel no
 * step starts: one in a Java {@code finally} is listed as skipped. Use {@link CodeBlock#andFinally} for cleanup.
 *
 * <p>Thread safety: only on the threads on which Mobula calls the function and the functions given to {@link #map}.
 */
public final class Steps {
    static final Steps INSTANCE = new Steps();

    private Steps() {}

    /** Runs a body on a node, at least once, and returns its result. */
    @CanIgnoreReturnValue
    public <R extends @Nullable Object> R task(String name, Task<? extends R> body) {
        return task(name).run(body);
    }

    @SuppressWarnings({"UnusedTypeParameter", "TypeParameterNaming"}) // see Action
    public <NoResult extends Void> void task(String name, Action body) {
        task(name).run(body);
    }

    /** Options for a task or for another workflow: {@code w.task("train").cpus(2).run(body)}. */
    @CheckReturnValue
    public CodeTask task(String name) {
        return new CodeTask(name, Policy.NONE);
    }

    /** Calls a function with steps for all items at the same time, and returns its results in their order. */
    @CanIgnoreReturnValue
    public <T extends @Nullable Object, R extends @Nullable Object> List<R> map(
            String name, List<T> items, Fn<? super T, ? extends R> each) {
        return map(name, items).each(each);
    }

    /** Options for a map: {@code w.map("fit", rates).concurrency(4).each(function)}. */
    @CheckReturnValue
    public <T extends @Nullable Object> CodeMap<T> map(String name, List<T> items) {
        Objects.requireNonNull(items, () -> "The list of items of map " + name + " is null");
        return new CodeMap<>(name, Policy.NONE, FanOut.DEFAULT, new ArrayList<>(items));
    }

    /** Policies and handlers for several steps together. */
    @CheckReturnValue
    public CodeBlock block(String name) {
        return new CodeBlock(name, Policy.NONE, _ -> {}, (_, _) -> {});
    }

    /**
     * Repeats a round on its own result until that is enough, and returns it. Unlike a Java loop, it keeps only the
     * carried value, so it can run forever. Finished rounds are not replayed, and so must not change other variables.
     */
    @CanIgnoreReturnValue
    public <T extends @Nullable Object> T loop(
            String name, T first, Fn<? super T, Boolean> enough, Fn<? super T, ? extends T> round) {
        return CodeScope.step(
                name,
                (outer, path) -> outer.nested(path, scope -> {
                    String what = "the value of loop " + path;
                    Value last = Loops.run(
                            scope,
                            scope.save(first, what),
                            Long.MAX_VALUE,
                            carried -> CodeScope.call(scope, () -> enough.apply(CodeScope.<T>load(scope, carried))),
                            (inner, carried) -> inner.save(
                                    CodeScope.call(inner, () -> round.apply(CodeScope.<T>load(inner, carried))), what));
                    return CodeScope.load(scope, last);
                }));
    }

    /** Waits for this time, without using a CPU. A restart does not make the wait longer. */
    public void sleep(String name, Duration time) {
        CodeScope.step(name, (scope, path) -> {
            LocalSteps.sleep(scope, path, Durations.check("A sleep", time));
            return Value.NOTHING;
        });
    }

    /** Waits for a signal, without using a CPU, and returns its payload. */
    @CanIgnoreReturnValue
    public <P> P signal(Signal<P> signal) {
        return await(new SignalWait<>(signal, Optional.empty())).orElseThrow();
    }

    /** Waits for a signal; empty if none comes within this time. */
    public <P> Optional<P> signal(Signal<P> signal, Duration atMost) {
        return await(new SignalWait<>(signal, Optional.of(Durations.check("The wait for a signal", atMost))));
    }

    /** The present time; after a crash, the time that this call returned before. */
    public Instant now() {
        return Instant.ofEpochMilli(CodeScope.step(
                "now",
                (scope, path) -> LocalSteps.number(scope, path, scope.clock().toEpochMilli())));
    }

    /** A random number; after a crash, the one that this call returned before. */
    public long random() {
        return CodeScope.step(
                "random",
                (scope, path) -> LocalSteps.number(
                        scope, path, ThreadLocalRandom.current().nextLong()));
    }

    /**
     * Marks a change of the code: false in a run that has passed this place with older code, and true in all others.
     * The first answer for a name holds for the rest of the run, or for the round of a {@link #loop}.
     *
     * {@snippet :
     * int net = w.patched("discount") ? w.task("discount", () -> price - 10) : price;
     * }
     */
    public boolean patched(String change) {
        return CodeScope.isPatched(change);
    }

    /** The time that the run stands for: see {@link Workflows#scheduledFor}. */
    public Instant scheduledFor() {
        return CodeScope.scope().scheduledFor();
    }

    /** The period whose data the run processes. Throws {@link IllegalStateException} if the run has none. */
    public RunInterval interval() {
        return RunInterval.of(CodeScope.scope().cause());
    }

    /** The reason why the run was started, such as the new files or the body of a webhook. */
    public Cause cause() {
        return Cause.of(CodeScope.scope().cause());
    }

    public String runId() {
        return CodeScope.scope().runIdentity().id();
    }

    private static <P> Optional<P> await(SignalWait<P> wait) {
        return CodeScope.step(
                wait.signal().name(),
                (scope, path) -> Optional.ofNullable(CodeScope.load(scope, wait.await(scope, path, false))));
    }
}
