package io.mobula.run.exec;

import io.mobula.api.spi.BodyCode;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.host.StepBody;
import io.mobula.run.log.Failure;
import io.mobula.run.log.StepHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Takes the body of one recorded task out of a dry run. The journal has only the digests of a task's values, so the
 * workflow's code must compute the values again. The check of the replay compares them with those digests.
 *
 * <p>Thread safety: any thread.
 */
public final class StepSearch {
    public sealed interface Result {}

    /** @param reason a clause about the step, such as "it writes files" */
    public record Refused(String reason) implements Result {}

    /**
     * A body with the context of its latest attempt.
     *
     * @param warnings clauses about the step
     */
    public record Found(
            StepBody body, BodyCode method, Debugger debugger, ArtifactTracker context, List<String> warnings)
            implements Result {}

    private final String path;
    private volatile Optional<Result> result = Optional.empty();

    public StepSearch(String path) {
        this.path = path;
    }

    /** Empty if the dry run has not reached the task. */
    public Optional<Result> result() {
        return result;
    }

    /** @param readVersions the versions of the assets that the recorded attempt has read */
    void offer(Scope scope, StepHistory step, TaskAssets assets, TaskCode code, Map<String, String> readVersions) {
        if (!step.path().equals(path)) return;
        var inputs = new AssetInputs(scope, assets, Optional.of(readVersions));
        Optional<String> obstacle =
                obstacle(scope, assets, code).or(() -> inputs.resolve().map(Failure::message));
        if (obstacle.isPresent()) {
            result = Optional.of(new Refused(obstacle.get()));
            return;
        }
        TaskCode.Saved saved = code.save(scope, scope.effectId(step.began().step()));
        var context = new ArtifactTracker(
                scope.run.attempt(step),
                scope.values(),
                inputs.partitions(),
                scope.options.demand().amounts(),
                System.out);
        var warnings = new ArrayList<String>();
        new StepDifference(step.began().step(), TaskStep.Call.of(scope, code).identity())
                .ofBody(code::factNames)
                .ifPresent(warnings::add);
        if (!inputs.versions().equals(readVersions)) warnings.add("an asset that it reads has another version now");
        if (scope.options.atMostOnce()) warnings.add("it is meant to run at most once");
        StepBody body = new TaskPlaces(scope, assets, inputs).around(saved.body());
        result = Optional.of(new Found(body, saved.method(), code.debugger(), context, warnings));
    }

    private static Optional<String> obstacle(Scope scope, TaskAssets assets, TaskCode code) {
        if (code.debugger() == Debugger.NONE)
            return Optional.of(
                    "it is not one call of a Python function or of your Java code. Commands, requests, notebooks, sweeps, training runs and steps for each file have no debugger");
        if (scope.hasCatalog() && !assets.produces().isEmpty())
            return Optional.of("it would overwrite the files of asset '%s' in the catalog"
                    .formatted(assets.produces().getFirst().name()));
        return code.missingInput();
    }
}
