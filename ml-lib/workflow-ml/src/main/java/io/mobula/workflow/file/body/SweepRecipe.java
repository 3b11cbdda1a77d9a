package io.mobula.workflow.file.body;

import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.api.spi.AddedField;
import io.mobula.api.spi.RunStorage;
import io.mobula.python.PythonProject;
import io.mobula.python.PythonTrainable;
import io.mobula.python.tune.PlainParameters;
import io.mobula.python.worker.FolderAddress;
import io.mobula.run.log.RunData;
import io.mobula.tune.Display;
import io.mobula.tune.EarlierCheckpoint;
import io.mobula.tune.Result;
import io.mobula.tune.Results;
import io.mobula.tune.SavedFolder;
import io.mobula.tune.SweepException;
import io.mobula.tune.Tuner;
import io.mobula.tune.progress.SweepProgress;
import io.mobula.tune.state.TrialFiles;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.library.FoundRun;
import io.mobula.workflow.library.NamedRun;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The step {@code sweep}: a saved sweep, which each attempt of the step continues.
 *
 * @param code null for a sweep whose trials are asked for
 * @param computed the options that may be expressions, by their keys
 */
public record SweepRecipe(String step, @Nullable Code code, SweepSettings settings, Map<String, Expression> computed)
        implements IfChangedRecipe.Resumable {
    private static final int MAX_NAME_CHARS = 90;

    /** @param secrets the name of a secret for each variable */
    public record Code(
            PythonProject project,
            String target,
            Map<String, Expression> arguments,
            Map<String, String> secrets,
            @AddedField boolean reusesProcesses) {}

    @Override
    public List<Expression> expressions() {
        return Stream.concat(
                        code == null ? Stream.<Expression>empty() : code.arguments.values().stream(),
                        computed.values().stream())
                .toList();
    }

    @Override
    public boolean isConstant() {
        return false;
    }

    @Override
    public Task<?> body(Sources sources, IfChanged choice) {
        return () -> {
            var tuner = tuner(sources, choice);
            // The name is valid only within the step, so it need not be unique.
            String name = step.substring(0, Math.min(step.length(), MAX_NAME_CHARS));
            try {
                return result(
                        name,
                        code == null
                                ? tuner.start(Mobula.current(), name).watch(Display.LINES)
                                : tuner.fit(Mobula.current(), name, trainable(sources)));
            } catch (SweepException failure) {
                boolean canContinue = failure.code() == SweepException.Code.SWEEP_LOST
                        || failure.code() == SweepException.Code.SWEEP_BUSY;
                throw canContinue ? new IllegalStateException(failure.getMessage(), failure) : failure;
            }
        };
    }

    public Tuner<Map<String, Object>, Map<String, Object>> tuner(Sources sources, IfChanged choice) {
        var tuner = settings.tuner().ifChanged(choice);
        for (var option : computed.entrySet())
            if (SweepSettings.NUMBERS.contains(option.getKey()))
                tuner = SweepSettings.with(
                        tuner, option.getKey(), option.getValue().evaluate(sources));
        return tuner;
    }

    /** Only for a sweep with code. */
    public PythonTrainable trainable(Sources sources) {
        Code code = Objects.requireNonNull(this.code);
        PythonTrainable trainable = code.project.trainable(code.target).withSecrets(code.secrets);
        if (code.reusesProcesses) trainable = trainable.reuseProcesses();
        for (var argument : PythonArguments.evaluate(code.arguments, sources).entrySet())
            trainable = trainable.keyword(argument.getKey(), argument.getValue());
        Expression server = computed.get("mlflow");
        if (server == null) return trainable;
        URI address = URI.create(server.text(sources));
        Expression experiment = computed.get("experiment");
        return experiment == null ? trainable.mlflow(address) : trainable.mlflow(address, experiment.text(sources));
    }

    private static Map<String, @Nullable Object> result(
            String name, Results<Map<String, Object>, Map<String, Object>> results) {
        runId(name).ifPresent(SweepRecipe::noteFiles);
        Result<Map<String, Object>, Map<String, Object>> best = results.best();
        var result = new LinkedHashMap<String, @Nullable Object>();
        result.put("trial", best.id());
        result.put("config", PlainParameters.config(best.config()));
        result.put("metrics", best.last());
        result.put("trials", results.all().size());
        result.put("failed", results.failures().size());
        Object checkpoint = best.held().orElse(null);
        String key = checkpoint instanceof EarlierCheckpoint ? "earlier_checkpoint" : "checkpoint";
        if (checkpoint instanceof EarlierCheckpoint earlier) checkpoint = earlier.value();
        result.put(
                key,
                checkpoint instanceof SavedFolder folder
                        ? FolderAddress.of(
                                runId(name).orElseThrow(),
                                results.all().stream().map(Result::id).toList().indexOf(best.id()),
                                folder)
                        : checkpoint);
        return result;
    }

    private static void noteFiles(String run) {
        if (new TrialFiles(new RunData(RunStorage.of(Mobula.current()), run)).isEmpty()) return;
        System.err.println(
                "The files of the trials are kept. Get them with `mobula runs artifacts " + run + " --save FOLDER`");
    }

    private static Optional<String> runId(String name) {
        return NamedRun.shared(Mobula.current(), SweepProgress.KIND, name)
                .inCurrentStep()
                .find()
                .map(FoundRun::id);
    }
}
