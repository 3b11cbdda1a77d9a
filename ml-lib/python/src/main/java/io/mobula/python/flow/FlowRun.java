package io.mobula.python.flow;

import io.mobula.api.spi.system.OutputTap;
import io.mobula.python.PythonException;
import io.mobula.python.values.Received;
import io.mobula.python.worker.PythonWorker;
import io.mobula.python.worker.WorkerLostException;
import io.mobula.run.exec.StepStarter;
import io.mobula.run.host.CurrentRun;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Steps;
import io.mobula.workflow.WorkflowException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a Python workflow by a decider. It keeps the answers to all steps so far. So it can end the worker
 * during a long step, and afterwards lead a new one to the same place without the engine.
 *
 * <p>Thread safety: the thread of the workflow.
 */
final class FlowRun {
    /** After these times within one step the worker ends. Tasks get longer, because a new worker must import the code again. */
    private static final Duration IDLE_IN_WAIT = Duration.ofSeconds(1);

    private static final Duration IDLE_IN_TASK = Duration.ofSeconds(30);

    /** The workers that may die between two steps. */
    private static final int MAX_LOSSES = 3;

    private record Answered(StepRequest request, Map<String, ?> answer) {}

    private final PythonFlow flow;
    private final Steps w;
    private final FlowOutput output = new FlowOutput();
    private final List<Answered> history = new ArrayList<>();
    private final List<WorkflowException> failures = new ArrayList<>();
    /** The wait for each started step, by its handle. */
    private final Map<Integer, Supplier<@Nullable Object>> started = new HashMap<>();
    /** The number of steps for which the present worker has asked. */
    private int position;

    private int losses;
    /** Ends the execution whatever the function does: a cancel, a wrong request, or a failure that it did not catch. */
    private @Nullable Throwable ending;

    FlowRun(PythonFlow flow, Steps w) {
        this.flow = flow;
        this.w = w;
    }

    @Nullable
    Object execute(@Nullable Object input) throws Exception {
        while (true) {
            position = 0;
            try (var worker = PythonWorker.startForWorkflow(flow.source())) {
                Object result = call(worker, input);
                if (position < history.size()) throw differs("returns");
                return result;
            } catch (WorkerLostException lost) {
                if (ending instanceof Error error) throw error;
                if (ending instanceof RuntimeException exception) throw exception;
                if (++losses > MAX_LOSSES) throw lost;
            }
        }
    }

    private @Nullable Object call(PythonWorker worker, @Nullable Object input) throws Exception {
        try {
            return OutputTap.call(
                    output,
                    () -> worker.call(
                            (kind, values) -> answerOrEnd(worker, kind, values),
                            Object.class,
                            "mobula._worker.flow:run",
                            flow.target(),
                            w.runId(),
                            input));
        } finally {
            if (ending == null) recordOutput();
        }
    }

    /** A new worker prints the lines before the last answer again. */
    private void recordOutput() {
        if (position == history.size()) output.record();
        else output.discard();
    }

    private Object answerOrEnd(PythonWorker worker, String kind, List<Received> values) {
        try {
            if (kind.equals("encrypt"))
                return CurrentRun.storageOfThread().encrypt(values.getFirst().as(byte[].class));
            recordOutput();
            if (kind.equals("rethrow")) throw failures.get(values.getFirst().as(Integer.class));
            StepRequest request = values.getFirst().as(StepRequest.class);
            if (position == history.size()) {
                history.add(new Answered(request, whileIdle(worker, request, values.subList(1, values.size()))));
                losses = 0;
                output.discard(); // the engine's own lines
            }
            Answered step = history.get(position);
            if (!step.request.isSameAs(request))
                throw differs("asks for " + request
                        + (step.request.toString().equals(request.toString()) ? " with other arguments" : ""));
            position++;
            return step.answer;
        } catch (RuntimeException | Error thrown) {
            ending = thrown;
            worker.kill();
            return Map.of();
        }
    }

    private Map<String, ?> whileIdle(PythonWorker worker, StepRequest request, List<Received> values) {
        boolean isWait = request.kind().equals("sleep") || request.kind().equals("signal");
        var isLong = new CompletableFuture<Boolean>()
                .completeOnTimeout(true, (isWait ? IDLE_IN_WAIT : IDLE_IN_TASK).toMillis(), TimeUnit.MILLISECONDS);
        var _ = isLong.thenAccept(ends -> {
            if (ends) Thread.startVirtualThread(worker::kill);
        });
        try {
            return answer(perform(request, values));
        } catch (WorkflowException failure) {
            return describe(failure);
        } finally {
            if (!isLong.complete(false)) worker.kill(); // so that the code after the step runs only once
        }
    }

    private @Nullable Object perform(StepRequest request, List<Received> values) {
        String name = request.name();
        Optional<Duration> time = request.millis().map(Duration::ofMillis);
        return switch (request.kind()) {
            case "sleep" -> {
                w.sleep(name, time.orElseThrow());
                yield null;
            }
            case "signal" -> {
                Signal<Object> signal = Signal.of(name, Object.class);
                yield time.isPresent() ? w.signal(signal, time.get()).orElse(null) : w.signal(signal);
            }
            case "now" -> w.now().toEpochMilli();
            case "scheduled_for" ->
                withOffset(w.scheduledFor().atZone(w.cause().zone().orElse(ZoneOffset.UTC)));
            case "interval" ->
                List.of(
                        withOffset(w.interval().start()),
                        withOffset(w.interval().end()));
            case "random" -> w.random();
            case "patched" -> w.patched(name);
            case "result" ->
                Objects.requireNonNull(started.get(request.handle().orElseThrow()))
                        .get();
            default -> {
                Supplier<@Nullable Object> step = request.prepare(w, flow.source(), values);
                if (request.handle().isEmpty()) yield step.get();
                started.put(request.handle().get(), StepStarter.current().<@Nullable Object>start(name, step));
                yield null;
            }
        };
    }

    /** The milliseconds since 1970 and the offset in seconds, because a worker may lack the database of zones. */
    private static List<Long> withOffset(ZonedDateTime time) {
        return List.of(time.toInstant().toEpochMilli(), (long) time.getOffset().getTotalSeconds());
    }

    private Map<String, ?> answer(@Nullable Object outcome) {
        return switch (outcome) {
            case WorkflowException failure -> describe(failure);
            case StepRequest.Outcomes map ->
                Map.of("items", map.items().stream().map(this::answer).toList());
            case null, default -> Collections.singletonMap("value", outcome);
        };
    }

    private Map<String, ?> describe(WorkflowException failure) {
        failures.add(failure);
        var facts = new HashMap<String, Object>(Map.of(
                "number", failures.size() - 1,
                "code", failure.codeName(),
                "message", String.valueOf(failure.getMessage()),
                "step", failure.step().orElse(""),
                "types", List.of()));
        if (failure.getCause() instanceof PythonException raised) {
            facts.put("types", raised.pythonTypes());
            raised.pickle().ifPresent(bytes -> facts.put("raised", bytes));
        }
        return facts;
    }

    private PythonException differs(String now) {
        return new PythonException(
                PythonException.Code.PYTHON_WORKFLOW_DIFFERS,
                ("The workflow %s does not do the same each time: in a replay it %s, where it had asked for %s."
                                + " Use w.now() and w.random(), sort sets, and read files and services inside tasks")
                        .formatted(flow.target(), now, history.get(position).request),
                null);
    }
}
