package io.mobula.python;

import io.mobula.api.ActorFactory;
import io.mobula.python.flow.PythonFlow;
import io.mobula.python.project.ProjectSource;
import io.mobula.workflow.Workflow;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A folder of Python code with its environment, made by {@link Python#project}. Bodies may capture it: each node fetches
 * the files once, and runs and deployments save them. Immutable.
 *
 * @param source for Mobula's own modules
 */
public record PythonProject(ProjectSource source) implements Serializable {
    /** The function that {@code module:name} names, for tasks and steps. */
    public PythonFunction function(String target) {
        return new PythonFunction(source, target, Map.of());
    }

    /** Creates an actor from the class that {@code module:Name} names, with these arguments for its constructor. */
    public ActorFactory<PythonActor> actor(String target, @Nullable Object... arguments) {
        return new PythonActor.Factory(source, target, Arguments.of(Arrays.asList(arguments)));
    }

    /** This project with modules that a node imports once for all its workers. They must not start CUDA or threads. */
    public PythonProject preload(String... modules) {
        return new PythonProject(source.withPreload(List.of(modules)));
    }

    /** The exact packages that the nodes install, as a {@code pylock.toml}. Empty if they use their own interpreter. */
    public Optional<String> lock() {
        return source.lock();
    }

    /**
     * The durable workflow of a function with {@code @mobula.workflow}. It has the function's name, and its input has the
     * function's arguments by their names.
     *
     * @param target {@code module:name}
     */
    @SuppressWarnings("unchecked") // the function checks its input itself
    public Workflow<Map<String, Object>, @Nullable Object> workflow(String target) {
        Workflow<?, ?> workflow = new PythonFlow(source, target).workflow();
        return (Workflow<Map<String, Object>, @Nullable Object>) workflow;
    }
}
