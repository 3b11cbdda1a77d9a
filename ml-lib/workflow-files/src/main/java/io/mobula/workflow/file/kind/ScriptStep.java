package io.mobula.workflow.file.kind;

import static io.mobula.workflow.file.StepSetting.Type.TEXTS;
import static io.mobula.yaml.Mistake.quote;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.expression.Expression.Literal;
import io.mobula.workflow.file.spi.RecipeKind;
import io.mobula.workflow.file.spi.StepSource;
import io.mobula.workflow.file.spi.TaskPlan;
import io.mobula.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The step {@code script}, which runs a file beside the workflow with its interpreter. */
public final class ScriptStep implements RecipeKind {
    private static final Map<String, String> INTERPRETERS = new TreeMap<>(
            Map.of(".py", "python3", ".sh", "sh", ".js", "node", ".rb", "ruby", ".pl", "perl", ".R", "Rscript"));

    @Override
    public StepSetting schema() {
        return StepSetting.of("script", TEXTS, "A script beside this file, and its arguments.")
                .example("[load.py, --all]");
    }

    @Override
    public List<StepSetting> besides() {
        return ProcessParts.SETTINGS;
    }

    @Override
    public TaskPlan plan(StepSource step) {
        return ProcessParts.plan(step, parts -> addWords(step, parts));
    }

    private static void addWords(StepSource step, ProcessParts parts) {
        YamlNode node = step.main();
        if (!parts.startsInFolder())
            throw node.mistake(
                    "a script runs in the step's folder. Remove \"workdir\", or let the script change the folder");
        List<YamlNode> items = ProcessParts.wordsOf(node);
        YamlNode first = items.getFirst();
        String name = parts.inFolder(first);
        // A checkout on Windows must give the same hash, and a shell would take the carriage returns for text.
        String code = new String(step.file().read(first, name), ISO_8859_1)
                .replace("\r\n", "\n")
                .replaceFirst("^\u00EF\u00BB\u00BF", "");
        if (parts.written.containsKey(name)) throw first.mistake(quote(name) + " is also in \"write\". Rename one");
        parts.files.put(name, code.getBytes(ISO_8859_1));
        List<String> interpreter = interpreter(first, name, code);
        if (interpreter.stream().anyMatch(ShellPipes.SHELL.asMatchPredicate())
                && ShellPipes.first(code).isPresent())
            step.problems()
                    .warn(first.mistake(ShellPipes.HIDDEN_FAILURE + "Begin " + quote(name)
                            + " with the lines \"#!/usr/bin/env bash\" and \"set -eo pipefail\""));
        for (String word : interpreter) parts.words.add(new Literal(word));
        parts.words.add(new Literal(name));
        for (YamlNode argument : items.subList(1, items.size()))
            parts.words.add(step.values().text(argument));
    }

    private static List<String> interpreter(YamlNode node, String name, String code) {
        String line = code.lines().findFirst().orElse("");
        if (line.matches("#!.*\\S.*")) return List.of(line.substring(2).strip().split("\\s+", 2));
        String program = INTERPRETERS.get(ending(name));
        if (program != null) return List.of(program);
        throw node.mistake("no program is known to run " + quote(name) + ". Begin it with a line such as #!/bin/sh, or"
                + " give it one of the endings " + String.join(" ", INTERPRETERS.keySet()));
    }

    static boolean hasKnownEnding(String name) {
        return INTERPRETERS.containsKey(ending(name));
    }

    private static String ending(String name) {
        return name.substring(Math.max(0, name.lastIndexOf('.')));
    }
}
