package io.mobula.python.flow;

import io.mobula.api.Retry;
import io.mobula.python.PythonValue;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.values.Received;
import io.mobula.workflow.CodeMap;
import io.mobula.workflow.CodeTask;
import io.mobula.workflow.Steps;
import io.mobula.workflow.WorkflowException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A step for which the Python function asks, without its values.
 *
 * @param millis the time of a wait
 * @param call present for a step with a body
 * @param handle the number of a step for which the function waits later. The kind {@code result} is that wait
 */
record StepRequest(
        String kind,
        String name,
        StepOptions options,
        Optional<Long> millis,
        Optional<Call> call,
        Optional<Integer> handle) {
    private static final Retry USUAL_RETRY = Retry.times(3);

    /** @param digest identifies the arguments */
    record Call(String target, String codeHash, String digest, List<String> itemDigests) {}

    /** The result of a map that has a {@link WorkflowException} in the place of each failed item. */
    record Outcomes(List<@Nullable Object> items) {}

    /** Like the engine, it does not compare options and the lengths of waits. */
    boolean isSameAs(StepRequest other) {
        return kind.equals(other.kind)
                && name.equals(other.name)
                && call.equals(other.call)
                && handle.equals(other.handle);
    }

    /** Checks a step with a body. The result runs it. */
    Supplier<@Nullable Object> prepare(Steps w, ProjectSource source, List<Received> values) {
        return switch (kind) {
            case "task" -> task(w, source, pickles(values));
            case "map" -> map(w, source, pickles(values));
            default -> entry(w, source, values);
        };
    }

    private static List<PythonValue> pickles(List<Received> values) {
        return values.stream().map(value -> value.as(PythonValue.class)).toList();
    }

    private Supplier<@Nullable Object> task(Steps w, ProjectSource source, List<PythonValue> arguments) {
        CodeTask task = options.applyTo(w.task(name), USUAL_RETRY);
        return () -> task.run(body(source, arguments, ""));
    }

    /** @param values the arguments of the call, and then the items */
    private Supplier<@Nullable Object> map(Steps w, ProjectSource source, List<PythonValue> values) {
        Call function = call.orElseThrow();
        // Items that differ in their shared parts have equal digests, so each is found by its own copy of the text.
        List<String> digests = function.itemDigests.stream()
                .map(digest -> String.valueOf(digest.toCharArray()))
                .toList();
        var items = new IdentityHashMap<String, PythonValue>();
        for (int i = 1; i < values.size(); i++) items.put(digests.get(i - 1), values.get(i));
        String inner = function.target.substring(function.target.indexOf(':') + 1);
        CodeTask task = options.applyTo(w.task(inner), USUAL_RETRY);
        CodeMap<String> plain = w.map(name, digests);
        CodeMap<String> map = options.concurrency().map(plain::concurrency).orElse(plain);
        return () -> {
            List<@Nullable Object> results = map.<@Nullable Object>each(digest -> item(
                    task, body(source, List.of(values.getFirst(), Objects.requireNonNull(items.get(digest))), digest)));
            return returnsExceptions() ? new Outcomes(results) : results;
        };
    }

    private @Nullable Object item(CodeTask task, FlowTask body) {
        try {
            return task.run(body);
        } catch (WorkflowException failure) {
            if (returnsExceptions()) return failure;
            throw failure;
        }
    }

    private boolean returnsExceptions() {
        return options.returnExceptions().orElse(false);
    }

    private FlowTask body(ProjectSource source, List<PythonValue> values, String itemDigest) {
        Call function = call.orElseThrow();
        return new FlowTask(
                new FlowTask.Call(source, function.target, function.codeHash, values, options.variables()),
                function.digest + itemDigest);
    }

    /** The step only waits for its workers, so it must not hold a CPU that they need. */
    private Supplier<@Nullable Object> entry(Steps w, ProjectSource source, List<Received> values) {
        Call function = call.orElseThrow();
        String text = values.getFirst().as(String.class);
        var entry = new FlowEntry(
                source, kind, name, text, function.codeHash, values.getLast().as(Map.class));
        CodeTask task = options.applyTo(w.task(name).cpus(0), entry.read().retry());
        return () -> task.run(new EntryTask(entry, function.digest));
    }

    @Override
    public String toString() {
        return "the " + kind + " '" + name + "'";
    }
}
