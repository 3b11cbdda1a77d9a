package io.mobula.python.tune;

import io.mobula.api.Gpus;
import io.mobula.api.TaskBuilder;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.spi.AddedField;
import io.mobula.python.PythonException;
import io.mobula.python.PythonFunction;
import io.mobula.python.train.TorchrunVariables;
import io.mobula.python.worker.Keywords;
import io.mobula.python.worker.PythonWorker;
import io.mobula.run.log.RunSummary;
import io.mobula.run.mlflow.Experiment;
import io.mobula.train.Worker;
import io.mobula.tune.Trainable;
import io.mobula.tune.Trial;
import io.mobula.tune.setup.PreparedTrainable;
import io.mobula.tune.setup.TrackedTrainable;
import io.mobula.workflow.StepContext;
import io.mobula.workflow.io.StepVariables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs each trial in a Python process. Detached sweeps store this record, so its name and components stay.
 *
 * @param secrets the name of a secret for each variable
 */
public record FunctionTrainable(
        PythonFunction function,
        Map<String, String> secrets,
        Optional<TrialTracking> tracking,
        @AddedField boolean reusesProcesses)
        implements Trainable<Map<String, Object>, Map<String, Object>>, TrackedTrainable {
    private static final Duration END_WAIT = Duration.ofSeconds(30);
    private static final double SLOW_IMPORT_SECONDS = 1;
    private static final Logger LOG = LoggerFactory.getLogger(FunctionTrainable.class);

    /** @param tracking has the run of the sweep */
    private record Checked(double importSeconds, Optional<TrialTracking> tracking) {}

    public FunctionTrainable(PythonFunction function, Map<String, String> secrets, Optional<TrialTracking> tracking) {
        this(function, secrets, tracking, false);
    }

    /** Imports the function on a node, and finds or creates the run of the sweep in MLflow. */
    public FunctionTrainable prepare(String sweep, PreparedTrainable.Start start, TaskBuilder tasks) {
        FunctionTrainable self = this;
        String step = StepContext.find().map(StepContext::idempotencyKey).orElse("");
        try {
            Checked checked = tasks.name(sweep + "/check")
                    .submit(() -> self.check(sweep, step, start))
                    .get();
            if (!reusesProcesses && checked.importSeconds >= SLOW_IMPORT_SECONDS)
                LOG.warn(
                        "Each trial of sweep {} imports {} anew, which took {} s. Name that module or its libraries in preload",
                        sweep,
                        function.target().replaceFirst(":.*", ""),
                        String.format(Locale.ROOT, "%.1f", checked.importSeconds));
            return new FunctionTrainable(function, secrets, checked.tracking, reusesProcesses);
        } catch (TaskFailedException failed) {
            if (failed.getCause() instanceof PythonException cause) throw cause;
            if (failed.getCause() instanceof IOException cause)
                throw new UncheckedIOException("Sweep " + sweep + " cannot start. " + cause.getMessage(), cause);
            throw failed;
        }
    }

    private Checked check(String sweep, String step, PreparedTrainable.Start start)
            throws IOException, InterruptedException {
        Map<String, String> variables = variables();
        double seconds = importSeconds(variables);
        // After the first import the node preloads the usual libraries, so only the second tells what a trial takes.
        if (!reusesProcesses && seconds >= SLOW_IMPORT_SECONDS) seconds = importSeconds(variables);
        if (tracking.isEmpty()) return new Checked(seconds, tracking);
        return new Checked(seconds, Optional.of(tracking.get().withParent(sweep, step, start, variables)));
    }

    /** A task sets the status, because only nodes are sure to have the secrets and to reach the server. */
    @Override
    public void sweepEnded(String sweep, RunSummary.State state, TaskBuilder tasks) {
        if (tracking.flatMap(TrialTracking::parent).isEmpty()) return;
        Experiment.Status status = switch (state) {
            case SUCCEEDED -> Experiment.Status.FINISHED;
            case FAILED -> Experiment.Status.FAILED;
            default -> Experiment.Status.KILLED;
        };
        TrialTracking place = tracking.get();
        Map<String, String> names = secrets;
        try {
            tasks.name(sweep + "/end")
                    .submit(() -> place.endParent(status, variables(names)))
                    .get(END_WAIT);
        } catch (RuntimeException failure) {
            LOG.warn("MLflow lacks the end of sweep {}: {}", sweep, failure.getMessage());
        }
    }

    private double importSeconds(Map<String, String> variables) throws InterruptedException {
        if (!reusesProcesses || !variables.isEmpty() || !Gpus.current().isEmpty())
            try (PythonWorker worker = PythonWorker.start(function.source(), variables)) {
                return checkIn(worker, List.of());
            }
        // The trials reuse both workers. The imports follow each other, because the first may download files.
        try (PythonWorker first = PythonWorker.shared(function.source());
                PythonWorker second = PythonWorker.shared(function.source())) {
            List<String> data = importIn(first);
            List<String> again = data.isEmpty() ? data : importIn(second);
            return checkIn(first, data.stream().filter(again::contains).toList());
        }
    }

    /** Describes the data that the import has made, and that may be random. */
    private List<String> importIn(PythonWorker worker) throws InterruptedException {
        return List.of(worker.call(String[].class, "mobula._worker.trial:load", function.target()));
    }

    /** @param repeatable data on which two imports agree */
    private double checkIn(PythonWorker worker, List<String> repeatable) throws InterruptedException {
        List<String> keywords = List.copyOf(function.keywords().keySet());
        return worker.call(Double.class, "mobula._worker.trial:check", function.target(), keywords, repeatable);
    }

    @Override
    public void run(Map<String, Object> config, Trial<Map<String, Object>> trial) throws Exception {
        Map<String, String> variables = variables();
        Optional<Worker> rank = trial.worker();
        if (rank.isPresent()) variables.putAll(TorchrunVariables.of(rank.get()));
        if (tracking.isEmpty() || rank.filter(other -> other.rank() > 0).isPresent()) {
            call(config, new TrialAsks(trial, Optional.empty()), variables);
            return;
        }
        try (var run = new TrackedTrial(tracking.get(), trial.id(), config, variables)) {
            variables.putAll(run.variables());
            try {
                call(config, new TrialAsks(trial, Optional.of(run)), variables);
            } catch (Exception | Error end) {
                run.endedBy(end);
                throw end;
            }
        }
    }

    private void call(Map<String, Object> config, TrialAsks asks, Map<String, String> variables) throws Exception {
        try (asks;
                PythonWorker worker = worker(asks, variables)) {
            worker.call(
                    asks,
                    Void.class,
                    "mobula._worker.trial:run",
                    function.target(),
                    PlainParameters.config(config),
                    asks.facts(),
                    new Keywords(function.keywords()));
        } catch (IOException | RuntimeException failure) {
            asks.throwIfDisturbed(); // the changed file may be the cause
            throw failure;
        }
        asks.throwIfStopped();
        asks.throwIfDisturbed();
    }

    private PythonWorker worker(TrialAsks asks, Map<String, String> variables)
            throws IOException, InterruptedException {
        if (reusesProcesses && variables.isEmpty()) return PythonWorker.shared(function.source());
        return PythonWorker.startIn(asks.copy(function.source()), function.source(), variables);
    }

    private Map<String, String> variables() {
        return variables(secrets);
    }

    private static Map<String, String> variables(Map<String, String> secrets) {
        var variables = new HashMap<String, String>();
        StepVariables.setSecrets(variables, secrets);
        return variables;
    }
}
