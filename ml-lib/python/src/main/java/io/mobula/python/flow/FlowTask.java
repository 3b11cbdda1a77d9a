package io.mobula.python.flow;

import io.mobula.api.Task;
import io.mobula.python.PythonValue;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.worker.PythonWorker;
import io.mobula.run.exec.ForeignCode;
import java.io.Serializable;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The body of a task of a Python workflow. Runs store these records, so their names and components stay.
 *
 * @param arguments their digest. A replay compares it in place of the pickles, whose bytes may differ for equal values
 */
record FlowTask(Call function, String arguments) implements Task<@Nullable Object> {
    /**
     * @param version the hash of the function's source, and of the project's code that it uses
     * @param values the pair of positional and named arguments, and then the item if the task belongs to a map
     */
    record Call(ProjectSource source, String target, String version, List<PythonValue> values)
            implements ForeignCode, Serializable {}

    @Override
    public @Nullable Object call() throws InterruptedException {
        Object[] all = Stream.concat(Stream.of(function.target), function.values.stream())
                .toArray();
        try (var worker = PythonWorker.shared(function.source)) {
            return worker.call(Object.class, "mobula._worker.flow:task", all);
        }
    }
}
