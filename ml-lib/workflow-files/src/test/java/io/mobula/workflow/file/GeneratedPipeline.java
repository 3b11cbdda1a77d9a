package io.mobula.workflow.file;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A random workflow file. Each step writes down all that it gets, so the data of a run from nothing is known without a run. */
final class GeneratedPipeline {
    enum Kind {
        /** Writes a file of the catalog. */
        LOCATED,
        /** Writes a file that Mobula does not know, and prints "OK". */
        TABLE,
        /** Prints its data, and has no asset. */
        PLAIN
    }

    /** @param values the keys in {@link #values} that it reads, beside its own code and variable */
    record Step(String name, Kind kind, List<String> values, List<Step> earlier) {}

    final List<Step> steps = new ArrayList<>();

    /** Each edit raises one of these numbers. */
    final Map<String, Integer> values = new TreeMap<>();

    private final Path folder;

    GeneratedPipeline(Random random, Path folder) {
        this.folder = folder;
        for (String key : List.of("var", "default", "overridden default", "schedule", "source")) values.put(key, 1);
        for (String key :
                List.of("unused var", "description", "file timeout", "step timeout", "side steps", "trigger name"))
            values.put(key, 0);
        for (int i = 0; i < 5; i++) {
            Kind kind = i == 4 ? Kind.LOCATED : Kind.values()[random.nextInt(Kind.values().length)];
            List<String> read = List.of("var", "default", "schedule", "source").stream()
                    .filter(_ -> random.nextInt(3) == 0)
                    .toList();
            steps.add(new Step(
                    "s" + i,
                    kind,
                    read,
                    steps.stream().filter(_ -> random.nextBoolean()).toList()));
            values.put("code s" + i, 1);
            values.put("env s" + i, 1);
        }
    }

    List<Step> withAssets() {
        return steps.stream().filter(step -> step.kind != Kind.PLAIN).toList();
    }

    Path file(Step step) {
        return folder.resolve(step.name + ".txt");
    }

    String data(Step step) {
        var words = new ArrayList<String>();
        for (String key : List.of("code " + step.name, "env " + step.name)) words.add(value(key));
        step.values.forEach(key -> words.add(value(key)));
        step.earlier.forEach(earlier -> words.add(data(earlier)));
        return step.name + "=" + String.join(",", words);
    }

    String value(String key) {
        return String.valueOf(values.get(key));
    }

    String yaml() {
        var text = new StringBuilder("""
                name: generated
                description: Edit %s
                vars: {used: %s, unused: %s}
                inputs:
                  plain: {type: integer, default: %s, description: Edit %1$s}
                  scheduled: {type: integer, default: -%s}
                triggers: {yearly%s: {cron: '0 3 1 1 *', start-paused: true, input: {scheduled: %s}}}
                """.formatted(
                        value("description"),
                        value("var"),
                        value("unused var"),
                        value("default"),
                        value("overridden default"),
                        value("trigger name"),
                        value("schedule")));
        if (!value("file timeout").equals("0")) text.append("timeout: " + value("file timeout") + "h\n");
        text.append("catalog:\n  assets:\n    source: source.txt\n");
        for (Step step : steps) if (step.kind == Kind.LOCATED) text.append("    %s: %1$s.txt\n".formatted(step.name));
        text.append("steps:\n");
        for (int i = 0; i < Integer.parseInt(value("side steps")); i++) text.append("  side" + i + ": {value: 1}\n");
        return text + steps.stream().map(this::yaml).collect(Collectors.joining());
    }

    private String yaml(Step step) {
        var words = new ArrayList<>(List.of(value("code " + step.name), "$OWN"));
        var variables = new ArrayList<>(List.of("OWN: " + value("env " + step.name)));
        var reads = new ArrayList<String>();
        Map<String, String> names = Map.of("var", "vars.used", "default", "input.plain", "schedule", "input.scheduled");
        for (String key : step.values) {
            if (names.containsKey(key)) variables.add("V_" + key + ": '${{ " + names.get(key) + " }}'");
            else reads.add(key);
            words.add(names.containsKey(key) ? "$V_" + key : "$(cat \"$MOBULA_ASSET_SOURCE\")");
        }
        for (Step earlier : step.earlier) {
            if (earlier.kind == Kind.PLAIN) variables.add("V_%s: '${{ steps.%1$s }}'".formatted(earlier.name));
            else reads.add(earlier.name);
            words.add(earlier.kind == Kind.PLAIN ? "$V_" + earlier.name : "$(cat \"" + file(earlier) + "\")");
        }
        String print = "printf %s \"" + step.name + "=" + String.join(",", words) + "\"";
        String write = " >\"%s\"; echo %s >>\"%s\"; echo OK".formatted(file(step), step.name, folder.resolve("ran"));
        return "  %s:\n    shell: |\n      %s\n    env: {%s}\n    timeout: 1%sm\n    reads: %s\n%s"
                .formatted(
                        step.name,
                        step.kind == Kind.PLAIN ? print : print + write,
                        String.join(", ", variables),
                        value("step timeout"),
                        reads,
                        step.kind == Kind.PLAIN ? "" : "    produces: " + step.name + "\n");
    }
}
