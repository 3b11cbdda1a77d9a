package io.mobula.python.testing;

import io.mobula.python.flow.PythonFlow;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.worker.PythonWorker;
import io.mobula.python.worker.WorkerHook;
import io.mobula.run.core.Demand;
import io.mobula.run.exec.TaskOptions;
import io.mobula.workflow.testing.Replacement;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A function in pytest's process that replaces a step. A real worker calls it, so its arguments, its result and its
 * exception take the same way as those of the real function.
 *
 * @param socket the path at which the test takes these calls
 * @param project has the workers for steps that call no function, such as a sweep
 */
record PythonReplacement(String socket, String step, Supplier<ProjectSource> project) implements Replacement {
    @Override
    public @Nullable Object run(Attempt attempt) throws Throwable {
        if (!PythonFlow.callsFunction(attempt.method())) return attempt.runInstead(this::callWithoutArguments);
        WorkerHook hook = worker -> worker.call(Void.class, "mobula._worker.replaced:install", socket, step);
        return ScopedValue.where(WorkerHook.CURRENT, hook).<@Nullable Object, Throwable>call(attempt::runBody);
    }

    private @Nullable Object callWithoutArguments() throws InterruptedException {
        try (var worker = PythonWorker.shared(project.get())) {
            return worker.call(Object.class, "mobula._worker.replaced:call", socket, step);
        }
    }

    /** A step is often replaced because the test's machine has no GPU. */
    @Override
    public Demand demand(Demand planned) {
        return TaskOptions.DEFAULTS.demand();
    }
}
