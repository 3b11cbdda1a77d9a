package io.mobula.python;

import io.mobula.api.TaskBuilder;
import io.mobula.python.tune.FunctionTrainable;
import io.mobula.python.tune.TrialTracking;
import io.mobula.run.exec.NamedParts;
import io.mobula.run.mlflow.MlflowClient;
import io.mobula.tune.Trainable;
import io.mobula.tune.Trial;
import io.mobula.tune.progress.NullChoice;
import io.mobula.tune.setup.PreparedTrainable;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A Python function {@code train(config, trial)} as the code of a sweep, made by {@link PythonProject#trainable}. Each
 * trial runs in a new process, and its checkpoint is a {@link PythonValue}. Immutable.
 *
 * {@snippet :
 * var results = Tuner.over(SearchSpace.named(Map.of("rate", Domain.logUniform(1e-4, 1))))
 *     .maximize("accuracy")
 *     .fit(mobula, "digits", code.trainable("digits:train"));
 * }
 *
 * <p>Failure: the start of a sweep imports the function once on a node, and throws {@link PythonException} if that fails.
 */
public final class PythonTrainable implements PreparedTrainable<Map<String, Object>, Map<String, Object>>, NamedParts {
    /** Stands for Python's {@code None} among the values of {@code Domain.choice}, which cannot be null. */
    public enum None implements NullChoice {
        NONE;

        @Override
        public String toString() {
            return "None";
        }
    }

    private static final long serialVersionUID = 1L;

    private final FunctionTrainable code;

    PythonTrainable(FunctionTrainable code) {
        this.code = code;
    }

    /** Passes one more argument by name to each trial, such as the training data or a ref to it. */
    public PythonTrainable keyword(String name, @Nullable Object value) {
        return new PythonTrainable(new FunctionTrainable(
                code.function().keyword(name, value), code.secrets(), code.tracking(), code.reusesProcesses()));
    }

    /** Adds environment variables. Each key is the name of a variable, and each value that of a secret. */
    public PythonTrainable withSecrets(Map<String, String> variables) {
        var all = new TreeMap<>(code.secrets());
        all.putAll(variables);
        return new PythonTrainable(
                new FunctionTrainable(code.function(), all, code.tracking(), code.reusesProcesses()));
    }

    /**
     * Gives each trial a run on an MLflow server, in the experiment with the name of the sweep. The run gets the
     * configuration, the reports, and all that the function logs with MLflow's own client.
     *
     * <p>A trial keeps its run after a pause or a crash, and gets a new run when its configuration changes. The status
     * is {@code FAILED} after an exception, and {@code KILLED} after a cancel.
     */
    public PythonTrainable mlflow(URI server) {
        return tracked(server, Optional.empty());
    }

    /** Like {@link #mlflow(URI)}, in this experiment. */
    public PythonTrainable mlflow(URI server, String experiment) {
        return tracked(server, Optional.of(experiment));
    }

    /**
     * Lets a process run one trial after another, as it runs tasks, which is faster for very short trials. Trials then share their modules and their working folder.
     * A trial still gets a new process if it has a GPU, several workers, {@link #withSecrets} or {@link #mlflow}.
     */
    public PythonTrainable reuseProcesses() {
        return new PythonTrainable(new FunctionTrainable(code.function(), code.secrets(), code.tracking(), true));
    }

    private PythonTrainable tracked(URI server, Optional<String> experiment) {
        var tracking = new TrialTracking(MlflowClient.address(server), experiment, Optional.empty());
        return new PythonTrainable(
                new FunctionTrainable(code.function(), code.secrets(), Optional.of(tracking), code.reusesProcesses()));
    }

    /** For Mobula's own modules. */
    @Override
    public Trainable<Map<String, Object>, Map<String, Object>> prepare(String sweep, Start start, TaskBuilder tasks) {
        return code.prepare(sweep, start, tasks);
    }

    /** For Mobula's own modules. The MLflow server is no part, because it changes no result. */
    @Override
    public Map<String, @Nullable Object> parts() {
        var parts = new TreeMap<String, @Nullable Object>();
        parts.put("the interpreter", code.function().source());
        parts.put("the name of the function", code.function().target());
        code.function().keywords().forEach((name, value) -> parts.put("the argument " + name, value));
        code.secrets().forEach((variable, secret) -> parts.put("the secret for " + variable, secret));
        return parts;
    }

    @Override
    public void run(Map<String, Object> config, Trial<Map<String, Object>> trial) throws Exception {
        code.run(config, trial);
    }
}
