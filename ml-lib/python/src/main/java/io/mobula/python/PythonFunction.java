package io.mobula.python;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Task;
import io.mobula.api.spi.NamedBody;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.worker.Keywords;
import io.mobula.python.worker.PythonWorker;
import io.mobula.run.exec.Debuggable;
import io.mobula.run.exec.Debugger;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A Python function, made by {@link PythonProject#function}. Immutable.
 *
 * {@snippet :
 * ObjectRef<PythonValue> model = mobula.submit(code.function("digits:fit").task(PythonValue.class, 0.01));
 * ObjectRef<Double> score = mobula.submit(code.function("digits:score").task(Double.class, model));
 * }
 *
 * <p>The class of the result decides how it travels. A {@link PythonValue} takes any object. A record, a number, a map or
 * an array is bound as JSON would be. {@code Object} keeps plain values plain, and makes a {@code PythonValue} of others.
 *
 * <p>An {@code async def} is awaited. Printed lines go to the task's output. Files that a task keeps open are flushed
 * when it returns.
 *
 * <p>Failure: {@link PythonException}. If the worker's process dies, the task counts as lost and runs again.
 *
 * @param source for Mobula's own modules
 * @param keywords the arguments that are passed by name
 */
public record PythonFunction(ProjectSource source, String target, Map<String, @Nullable Object> keywords)
        implements Serializable {
    public PythonFunction {
        keywords = Collections.unmodifiableMap(new LinkedHashMap<>(keywords));
    }

    /** This function with one more argument that is passed by name. */
    public PythonFunction keyword(String name, @Nullable Object value) {
        var more = new LinkedHashMap<String, @Nullable Object>(keywords);
        more.put(name, value);
        return new PythonFunction(source, target, more);
    }

    /** The body of a task or a step that calls the function. An argument that is a ref is replaced by its value. */
    public <T> Task<T> task(Class<T> result, @Nullable Object... arguments) {
        var all = new ArrayList<@Nullable Object>(Arguments.listed(arguments));
        all.addAll(keywords.values());
        return new Call<>(source, target, result, List.copyOf(keywords.keySet()), Arguments.of(all));
    }

    /** Calls the function on this machine and waits. For use inside a body, whose resources it uses. */
    @CanIgnoreReturnValue
    public <T> T call(Class<T> result, @Nullable Object... arguments) throws Exception {
        return task(result, arguments).call();
    }

    /** @param names the names of the last arguments */
    private record Call<T>(
            ProjectSource source,
            String target,
            Class<T> result,
            List<String> names,
            @Nullable Arguments arguments) implements Task<T>, NamedBody, Debuggable {
        @Override
        public Debugger debugger() {
            return Debugger.PDB;
        }

        @Override
        public String taskName() {
            return target;
        }

        @Override
        public T call() throws InterruptedException {
            List<@Nullable Object> values = Arguments.values(arguments);
            var named = new LinkedHashMap<String, @Nullable Object>();
            int first = values.size() - names.size();
            for (String name : names) named.put(name, values.remove(first));
            values.add(new Keywords(named));
            return PythonWorker.callFor(Call.class, source, result, target, values.toArray());
        }
    }
}
