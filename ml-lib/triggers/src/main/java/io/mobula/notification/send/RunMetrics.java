package io.mobula.notification.send;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.ValueOutline;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.ModelStore;
import io.mobula.run.exec.TaskAssets;
import io.mobula.run.log.Ending;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.Value;
import io.mobula.run.mlflow.Experiment.Point;
import io.mobula.run.record.RecordJournal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the numbers in the results of one run, without the classes of its program, and those of the models that it has made. */
final class RunMetrics {
    private static final ValueOutline.Limits LIMITS = new ValueOutline.Limits(100, 10_000, 200);

    private final RunStorage storage;
    /** The version of each asset, by the path of the entry that lists them. */
    private final Map<String, Map<String, String>> versions = new HashMap<>();

    RunMetrics(RunStorage storage, List<StepHistory> entries) {
        this.storage = storage;
        for (StepHistory entry : entries)
            TaskAssets.versionsIn(entry.began()).ifPresent(made -> versions.put(entry.path(), made));
    }

    List<Point> ofStep(StepHistory step) {
        if (!(step.last() instanceof RunEvent.Succeeded end)) return List.of();
        Map<String, Double> numbers = numbers(end.value());
        versions.getOrDefault(step.path() + TaskAssets.MADE, Map.of())
                .forEach((asset, version) -> new AssetStore(RecordJournal.of(storage))
                        .versions(asset).stream()
                                .filter(made -> made.version().equals(version))
                                .findFirst()
                                .ifPresent(made -> add(asset, ModelStore.metrics(made), numbers)));
        return points(numbers, end.atMillis());
    }

    List<Point> ofRun(Optional<Ending> ending, long atMillis) {
        return ending.orElse(null) instanceof Ending.Succeeded(Value value)
                ? points(numbers(value), atMillis)
                : List.of();
    }

    private Map<String, Double> numbers(Value value) {
        var numbers = new TreeMap<String, Double>();
        if (value.isList() || value.saved().bytes().length == 0) return numbers;
        ValueOutline outline = storage.outline(value.saved(), LIMITS);
        // The numbers in the result of a command, for example, are no metrics.
        if (!outline.type().matches("io[.]mobula[.](api|workflow)[.](Command|HttpCall|Artifact).*"))
            add("", outline.data(), numbers);
        return numbers;
    }

    private static void add(String name, @Nullable Object value, Map<String, Double> numbers) {
        if (value instanceof Number number)
            numbers.put(name.isEmpty() ? "result" : name, Double.valueOf(number.toString()));
        else if (value instanceof Map<?, ?> fields)
            fields.forEach((key, field) -> add(name.isEmpty() ? key.toString() : name + "." + key, field, numbers));
    }

    private static List<Point> points(Map<String, Double> numbers, long atMillis) {
        return numbers.entrySet().stream()
                .map(one -> new Point(one.getKey(), one.getValue(), 0, atMillis))
                .toList();
    }
}
