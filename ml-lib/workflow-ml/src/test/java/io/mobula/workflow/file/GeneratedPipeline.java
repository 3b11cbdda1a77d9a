package io.mobula.workflow.file;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A random pipeline. Each step writes down all that it gets, so the data of a run from nothing is known without a run.
 * {@link PipelineFiles} writes it to disk.
 */
final class GeneratedPipeline {
    /** None of these edits changes any data. */
    static final List<String> HARMLESS = List.of(
            "unused var",
            "overridden default",
            "description",
            "file timeout",
            "step timeout",
            "side steps",
            "trigger name",
            "readme",
            "python comment",
            "java comment",
            "other workflow",
            "other function",
            "other data",
            "other package",
            "handler");

    enum Kind {
        /** Writes a file of the catalog. */
        LOCATED,
        /** Produces an asset in a file that the catalog does not know. */
        TABLE,
        /** Gives its data as its result. */
        PLAIN,
        /** Writes a file without an asset, which the steps that come after it find by themselves. */
        STAGE
    }

    enum Language {
        SHELL,
        /** A script beside the workflow. */
        SCRIPT,
        /** An executable file with an absolute path. */
        PROGRAM,
        PYTHON
    }

    /** @param values the keys in {@link #values} that it reads, beside its own code and variable */
    record Step(String name, Kind kind, Language language, boolean isCached, List<String> values, List<Step> earlier) {
        boolean hasAsset() {
            return kind == Kind.LOCATED || kind == Kind.TABLE;
        }
    }

    final List<Step> steps = new ArrayList<>();
    /** Each edit raises one of these numbers. */
    final Map<String, Integer> values = new TreeMap<>();

    final Path data;

    GeneratedPipeline(Random random, Path data, boolean hasAssets) {
        this.data = data;
        HARMLESS.forEach(key -> values.put(key, 0));
        List<Kind> kinds = hasAssets ? List.of(Kind.values()) : List.of(Kind.PLAIN, Kind.STAGE);
        for (int i = 0; i < 5; i++) {
            Kind kind = i == 4 && hasAssets ? Kind.LOCATED : kinds.get(random.nextInt(kinds.size()));
            Language language = random.nextInt(3) == 0 ? Language.PYTHON : Language.values()[random.nextInt(3)];
            boolean isCached = random.nextInt(3) < (hasAssets ? 1 : 2);
            var possible = new ArrayList<>(List.of("var", "default", "schedule", "named file", "file in folder"));
            if (hasAssets) possible.add("source");
            if (isCached) possible.add("declared file");
            if (language == Language.PYTHON) possible.addAll(List.of("module", "plugin", "project file", "package"));
            var step = new Step(
                    "s" + i,
                    kind,
                    language,
                    isCached,
                    possible.stream().filter(_ -> random.nextInt(3) == 0).toList(),
                    steps.stream().filter(_ -> random.nextBoolean()).toList());
            steps.add(step);
            keys(step).forEach(key -> values.put(key, 1));
        }
    }

    private static Stream<String> keys(Step step) {
        return Stream.concat(Stream.of("code " + step.name, "env " + step.name), step.values.stream());
    }

    /** The edits that change the data of a step. */
    List<String> harmful() {
        return values.keySet().stream().filter(key -> !HARMLESS.contains(key)).toList();
    }

    Path file(Step step) {
        return data.resolve(step.name + ".txt");
    }

    String data(Step step) {
        var words = new ArrayList<>(keys(step).map(this::value).toList());
        step.earlier.forEach(earlier -> words.add(data(earlier)));
        return step.name + "=" + String.join(",", words);
    }

    String value(String key) {
        return String.valueOf(values.getOrDefault(key, 1));
    }
}
