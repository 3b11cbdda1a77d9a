package io.mobula.session;

import io.mobula.api.spi.Bodies;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.TraceContext;
import io.mobula.api.spi.TraceSpan;
import io.mobula.api.spi.Tracer;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.TaskTrace;
import io.mobula.process.Cell;
import io.mobula.trace.ProgramSpans;
import io.mobula.trace.SpanExporter;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Traces the tasks and actor calls of one job in this process. The owner records one span from the submission to the
 * outcome, and the host one child of it for each attempt. Exists only while traces are sent.
 */
final class JobTracer implements Tracer {
    private static final ScopedValue<Optional<TraceContext>> CURRENT = ScopedValue.newInstance();
    private static final double NANOS_PER_MILLI = 1e6;

    /** The bodies of these packages poll and report all the time, and would bury the user's work. */
    private static final List<String> LIBRARIES = List.of(
            "io/mobula/run/",
            "io/mobula/serve/",
            "io/mobula/train/",
            "io/mobula/tune/",
            // A stop runs no body of the user, and may end with the actor's death although it has succeeded.
            Bodies.Stop.class.getName().replace('.', '/'));

    /** The classes of the libraries whose bodies call the user's code: requests, training loops and trials. */
    private static final List<String> CALLERS_OF_USERS =
            List.of("io/mobula/serve/CallKind", "io/mobula/train/Attempt", "io/mobula/tune/TrialTasks");

    private final JobRuntime runtime;
    private final SpanExporter exporter;
    private final Optional<ProgramSpans> ofProgram;

    /** Differs from {@link #ofProgram} in strict mode, where bodies have a class loader of their own. */
    private final Optional<ProgramSpans> ofBodies;

    JobTracer(JobRuntime runtime, SpanExporter exporter, @Nullable ClassLoader program) {
        this.runtime = runtime;
        this.exporter = exporter;
        this.ofProgram = ProgramSpans.of(program);
        this.ofBodies = ProgramSpans.of(runtime.payloads().loader());
    }

    @Override
    public boolean isOn() {
        return true;
    }

    @Override
    public Optional<TraceContext> current() {
        return spansOfThread().flatMap(ProgramSpans::current).or(() -> CURRENT.orElse(Optional.empty()));
    }

    private Optional<ProgramSpans> spansOfThread() {
        return RunningTask.current() == null ? ofProgram : ofBodies;
    }

    @Override
    public TraceContext root(long traceHigh, long traceLow, long span) {
        return new TraceContext(traceHigh, traceLow, span, exporter.samples(traceLow), "");
    }

    @Override
    public <R extends @Nullable Object, X extends Throwable> R within(
            Optional<TraceContext> span, ScopedValue.CallableOp<R, X> work) throws X {
        return within(spansOfThread(), span, work);
    }

    private static <R extends @Nullable Object, X extends Throwable> R within(
            Optional<ProgramSpans> api, Optional<TraceContext> span, ScopedValue.CallableOp<R, X> work) throws X {
        Optional<Runnable> leave = api.map(spans -> spans.enter(span));
        try {
            return ScopedValue.where(CURRENT, span).call(work);
        } finally {
            leave.ifPresent(Runnable::run);
        }
    }

    @Override
    public void record(TraceSpan span) {
        if (span.context().sampled()) exporter.add(span);
    }

    /** Begins the span of a submission, which ends with the cell. */
    void submitted(Body body, Submission launch, TaskId id, Cell result) {
        if (isOfLibrary(body)) return;
        Optional<TraceContext> parent = current();
        TraceContext own = childOf(parent);
        result.setTrace(new TaskTrace(own, System.nanoTime()));
        if (!own.sampled()) return;
        long start = TraceSpan.now();
        var attributes = new LinkedHashMap<String, Object>();
        attributes.put("mobula.task.id", id.toString());
        attributes.put("mobula.job", runtime.job().toString());
        launch.call()
                .ifPresent(call ->
                        attributes.put("mobula.actor.id", call.spec().id().toString()));
        String name = (launch.call().isEmpty() ? "submit " : "call ") + result.name();
        long parentId = parent.map(TraceContext::span).orElse(0L);
        result.onEnd(outcome -> record(new TraceSpan(
                name, TraceSpan.Kind.PRODUCER, own, parentId, start, TraceSpan.now(), attributes, problem(outcome))));
    }

    private static boolean isOfLibrary(Body body) {
        String owner = body.code().owner();
        if (CALLERS_OF_USERS.stream().anyMatch(owner::startsWith)) return false;
        String inner = Bodies.Async.is(body.code()) && Body.isBody(body.held()[0])
                ? Body.of((Serializable) body.held()[0]).code().owner()
                : owner;
        return LIBRARIES.stream().anyMatch(inner::startsWith);
    }

    /** The owner does not decode exceptions, because that may run the user's code. The attempt has the message. */
    private static Optional<TraceSpan.Problem> problem(Outcome outcome) {
        if (!(outcome instanceof Outcome.Failed(Failure failure))) return Optional.empty();
        String type = failure.type();
        return Optional.of(new TraceSpan.Problem(type, type, ""));
    }

    /**
     * Runs a body within the span of its attempt. A body that is not traced gets no span at all, because its thread may
     * be waiting within another one.
     *
     * @param task null for the factory of an actor
     */
    <R> R run(@Nullable HostedTask task, String node, ScopedValue.CallableOp<R, Throwable> body) throws Throwable {
        TaskTrace trace = task == null ? null : task.push.work().trace();
        if (task == null || trace == null) return within(ofBodies, Optional.empty(), body);
        TraceContext own = trace.submission().withSpan(TraceContext.randomId());
        if (!own.sampled()) return within(ofBodies, Optional.of(own), body);
        Consumer<@Nullable Throwable> end = begin(task, node, trace, own);
        R value;
        try {
            value = within(ofBodies, Optional.of(own), body);
        } catch (Throwable thrown) {
            end.accept(thrown);
            throw thrown;
        }
        if (!Bodies.Async.is(runtime.payloads().code(task)) || !(value instanceof CompletionStage<?> stage)) {
            end.accept(null);
            return value;
        }
        var _ = stage.whenComplete((_, thrown) -> end.accept(
                thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown));
        return value;
    }

    /** Returns the action that ends the attempt's span with an exception, or with null. */
    private Consumer<@Nullable Throwable> begin(HostedTask task, String node, TaskTrace trace, TraceContext own) {
        long start = TraceSpan.now();
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put("mobula.task.id", task.push.id().toString());
        attributes.put("mobula.job", task.push.job().toString());
        attributes.put("mobula.node", node);
        attributes.put("mobula.attempt", task.push.attempt());
        if (task.push.attempt() == 1)
            attributes.put("mobula.queued_ms", (System.nanoTime() - trace.submittedNanos()) / NANOS_PER_MILLI);
        if (task.actor != null)
            attributes.put("mobula.actor.id", task.actor.spec.id().toString());
        String name = runtime.payloads().name(task);
        return thrown -> record(new TraceSpan(
                name,
                TraceSpan.Kind.CONSUMER,
                own,
                trace.submission().span(),
                start,
                TraceSpan.now(),
                attributes,
                Optional.ofNullable(thrown).map(TraceSpan.Problem::of)));
    }
}
