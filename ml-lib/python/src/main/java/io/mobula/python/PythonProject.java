package io.mobula.python;

import io.mobula.api.ActorFactory;
import io.mobula.python.flow.PythonFlow;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.train.PythonLoop;
import io.mobula.python.tune.FunctionTrainable;
import io.mobula.python.tune.OptunaSearch;
import io.mobula.train.TrainLoop;
import io.mobula.tune.Search;
import io.mobula.workflow.Workflow;
import java.io.Serializable;
import java.util.LinkedHashMap;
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

    /** The function {@code train(config, trial)} or {@code objective(trial)} that {@code module:name} names, for a sweep. */
    public PythonTrainable trainable(String target) {
        return new PythonTrainable(new FunctionTrainable(function(target), Map.of(), Optional.empty()));
    }

    /**
     * A sampler of Optuna as the search of an {@linkplain io.mobula.tune.SearchSpace#open open space}. The trainable may be written in Java.
     *
     * @param target its class, such as {@code optuna.samplers:TPESampler}, or a function that returns it
     * @param arguments plain data, by name
     */
    public Search sampler(String target, Map<String, ?> arguments) {
        return new OptunaSearch(new PythonFunction(source, target, new LinkedHashMap<>(arguments)));
    }

    /** Creates an actor from the class that {@code module:Name} names, with these arguments for its constructor. */
    public ActorFactory<PythonActor> actor(String target, @Nullable Object... arguments) {
        return new PythonActor.Factory(source, target, Arguments.of(Arguments.listed(arguments)));
    }

    /** A loop for a {@code Trainer}: each rank calls the function with a {@code mobula.Worker}, as under torchrun. */
    public TrainLoop<@Nullable Object> trainLoop(String target) {
        return trainLoop(target, Map.of());
    }

    /** The same with further keyword arguments for the function. */
    public TrainLoop<@Nullable Object> trainLoop(String target, Map<String, ?> arguments) {
        return PythonLoop.function(source, target, arguments);
    }

    /** A loop for a {@code Trainer}: each rank runs this script of the project, as under torchrun. */
    public TrainLoop<@Nullable Object> trainScript(String path, String... arguments) {
        return PythonLoop.script(source, path, List.of(arguments));
    }

    /** Creates the model of a table's pool from a class or function that takes a batch as a {@code pyarrow.Table}. */
    public ActorFactory<PythonBatches> batches(String target) {
        return batches(target, Map.of());
    }

    /** The same with keyword arguments for the constructor or the function. */
    public ActorFactory<PythonBatches> batches(String target, Map<String, ?> arguments) {
        return new PythonBatches.Factory(source, target, new LinkedHashMap<>(arguments));
    }

    /** This project with modules that a node imports once for all its workers. They must not start CUDA or threads. */
    public PythonProject preload(String... modules) {
        return new PythonProject(source.withPreload(List.of(modules)));
    }

    /** The body of a step that runs a notebook of this project, whose packages must include papermill and ipykernel. */
    public Notebook notebook(String path) {
        return new Notebook(source, path, Map.of(), Map.of(), Map.of(), List.of());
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
        var flow = new PythonFlow(source, target);
        Workflow<?, ?> workflow = Workflow.<Object, @Nullable Object>durable(flow.name(), Object.class, flow);
        return (Workflow<Map<String, Object>, @Nullable Object>) workflow;
    }

    /** A class {@code module:Name} to deploy. Add its routes, and then call {@link PythonService#deploy}. */
    public PythonService service(String target) {
        return new PythonService(source, target);
    }
}
