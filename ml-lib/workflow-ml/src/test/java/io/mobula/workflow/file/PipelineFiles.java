package io.mobula.workflow.file;

import io.mobula.workflow.file.GeneratedPipeline.Kind;
import io.mobula.workflow.file.GeneratedPipeline.Language;
import io.mobula.workflow.file.GeneratedPipeline.Step;
import io.mobula.workflow.folder.LocalFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a {@link GeneratedPipeline}: its project, its input files and the packages of its interpreter. It writes all
 * files anew each time, so their times change without their contents.
 */
record PipelineFiles(GeneratedPipeline pipeline, Path project, Path environment) {
    /** The variables of a step by which it gets these values. */
    private static final Map<String, String> GIVEN = Map.of(
            "var", "${{ vars.used }}",
            "default", "${{ input.plain }}",
            "schedule", "${{ input.scheduled }}",
            "named file", "${{ input.data }}/named.txt",
            "file in folder", "${{ input.data }}/folder");

    Path workflow() {
        return project.resolve("w.yaml");
    }

    /** Each step and the handler add a line to this file. */
    Path log() {
        return pipeline.data.resolve("ran");
    }

    void write() throws IOException {
        for (String key : List.of("source", "named file", "declared file"))
            write(pipeline.data.resolve(key.replace(" file", "") + ".txt"), value(key));
        write(pipeline.data.resolve("folder/part.txt"), value("file in folder"));
        write(project.resolve("tables/first.txt"), value("project file"));
        write(project.resolve("tables/second.txt"), value("other data"));
        write(project.resolve("README.md"), "Edit " + value("readme"));
        write(project.resolve("Main.java"), "// Edit " + value("java comment"));
        write(project.resolve("other.yaml"), "name: other\nsteps: {one: {value: " + value("other workflow") + "}}\n");
        write(project.resolve("plugin_rates.py"), "RATE = " + value("plugin") + " # " + value("python comment"));
        write(project.resolve("shared.py"), """
                def rate():  # Edit %s
                    return %s

                def unused():
                    return %s
                """.formatted(
                        value("python comment"), value("module"), value("other function")));
        install("rates", value("package"));
        install("unrelated", value("other package"));
        for (Step step : pipeline.steps) {
            if (step.language() == Language.SCRIPT) write(project.resolve(step.name() + ".sh"), shell(step));
            if (step.language() != Language.PROGRAM) continue;
            write(program(step), "#!/bin/sh\n" + shell(step));
            if (!program(step).toFile().setExecutable(true)) throw new IOException("Cannot run " + program(step));
        }
        write(
                project.resolve("etl.py"),
                "import importlib, os\n# Edit " + value("python comment") + "\n"
                        + pipeline.steps.stream().map(this::python).collect(Collectors.joining()));
        write(workflow(), yaml());
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text);
    }

    private void install(String name, String version) throws IOException {
        Path packages;
        try (Stream<Path> all = Files.find(environment, 3, (path, _) -> path.endsWith("site-packages"))) {
            packages = all.findFirst().orElseThrow();
        }
        try (Stream<Path> all = Files.list(packages)) {
            for (Path old : all.toList())
                if (old.getFileName().toString().matches(name + "-.*|__pycache__")) LocalFiles.delete(old);
        }
        write(packages.resolve(name + "-" + version + ".0.dist-info/METADATA"), "Name: " + name);
        write(packages.resolve(name + ".py"), "VERSION = " + version);
    }

    private String value(String key) {
        return pipeline.value(key);
    }

    private Path program(Step step) {
        return pipeline.data.resolve(step.name() + "-program");
    }

    private String yaml() {
        var text = new StringBuilder("""
                name: generated
                description: Edit %s
                vars: {used: %s, unused: %s}
                python: {interpreter: %s/bin/python}
                inputs:
                  data: {type: text, default: %s}
                  plain: {type: integer, default: %s, description: Edit %1$s}
                  scheduled: {type: integer, default: -%s}
                triggers: {yearly%s: {cron: '0 3 1 1 *', start-paused: true, input: {scheduled: %s}}}
                finally: {last: {shell: 'echo handler >>%s; echo %s'}}
                """.formatted(
                        value("description"),
                        value("var"),
                        value("unused var"),
                        environment,
                        pipeline.data,
                        value("default"),
                        value("overridden default"),
                        value("trigger name"),
                        value("schedule"),
                        log(),
                        value("handler")));
        if (!value("file timeout").equals("0")) text.append("timeout: " + value("file timeout") + "h\n");
        text.append("catalog:\n  assets:\n    source: " + pipeline.data + "/source.txt\n");
        for (Step step : pipeline.steps)
            if (step.kind() == Kind.LOCATED) text.append("    %s: %s\n".formatted(step.name(), pipeline.file(step)));
        text.append("result:\n");
        for (Step step : pipeline.steps) text.append("  %s: '${{ steps.%1$s }}'\n".formatted(step.name()));
        text.append("steps:\n");
        for (int i = 0; i < Integer.parseInt(value("side steps")); i++) text.append("  side" + i + ": {value: 1}\n");
        return text + pipeline.steps.stream().map(this::yaml).collect(Collectors.joining());
    }

    private String yaml(Step step) {
        var given = new LinkedHashMap<>(Map.of("own", value("env " + step.name())));
        for (String key : step.values()) if (GIVEN.containsKey(key)) given.put(variable(key), GIVEN.get(key));
        for (Step earlier : step.earlier())
            if (earlier.kind() == Kind.PLAIN) given.put(earlier.name(), "${{ steps." + earlier.name() + " }}");
        var reads = new ArrayList<>(
                step.earlier().stream().filter(Step::hasAsset).map(Step::name).toList());
        if (step.values().contains("source")) reads.add("source");
        var lines = new ArrayList<>(List.of(
                switch (step.language()) {
                    case SHELL -> "shell: |\n      " + shell(step);
                    case SCRIPT -> "script: [" + step.name() + ".sh]";
                    case PROGRAM -> "command: [" + program(step) + "]";
                    case PYTHON -> "python: etl:make_" + step.name();
                },
                given.entrySet().stream()
                        .map(one -> one.getKey() + ": '" + one.getValue() + "'")
                        .collect(Collectors.joining(
                                ", ", step.language() == Language.PYTHON ? "with: {" : "env: {", "}")),
                "timeout: 1" + value("step timeout") + "m",
                "reads: " + reads,
                "after: "
                        + step.earlier().stream()
                                .filter(earlier -> earlier.kind() == Kind.STAGE)
                                .map(Step::name)
                                .toList()));
        if (step.hasAsset()) lines.add("produces: " + step.name());
        if (step.isCached())
            lines.add(
                    step.values().contains("declared file")
                            ? "cache: {for: 1d, files: [" + pipeline.data + "/declared.txt]}"
                            : "cache: 1d");
        return "  " + step.name() + ":\n    " + String.join("\n    ", lines) + "\n";
    }

    private static String variable(String key) {
        return "v_" + key.replace(' ', '_');
    }

    /** A path that no search can find, like a table of a database. */
    private String hidden(String file) {
        return pipeline.data.resolve(file).toString().replace('/', '@');
    }

    private String shell(Step step) {
        String hiddenFile = "$(cat \"$(echo %s | tr @ /)\")";
        var words = new ArrayList<>(List.of(value("code " + step.name()), "$own"));
        for (String key : step.values())
            words.add(
                    switch (key) {
                        case "source", "declared file" ->
                            hiddenFile.formatted(hidden(key.replace(" file", "") + ".txt"));
                        case "named file" -> "$(cat \"$" + variable(key) + "\")";
                        case "file in folder" -> "$(cat \"$" + variable(key) + "\"/*)";
                        default -> "$" + variable(key);
                    });
        for (Step earlier : step.earlier())
            words.add(
                    earlier.kind() == Kind.PLAIN
                            ? "$" + earlier.name()
                            : hiddenFile.formatted(hidden(earlier.name() + ".txt")));
        return "echo %s >>%s; printf %%s \"%1$s=%s\"%s"
                .formatted(
                        step.name(),
                        log(),
                        String.join(",", words),
                        step.kind() == Kind.PLAIN ? "" : " >" + pipeline.file(step) + "; echo OK");
    }

    private String python(Step step) {
        if (step.language() != Language.PYTHON) return "";
        String hiddenFile = "open('%s'.replace('@', os.sep)).read()";
        var words = new ArrayList<>(List.of(value("code " + step.name()), "given['own']"));
        var imports = new StringBuilder();
        for (String key : step.values()) {
            if (key.equals("module")) imports.append("    from shared import rate\n");
            if (key.equals("package")) imports.append("    import rates\n");
            words.add(
                    switch (key) {
                        case "source", "declared file" ->
                            hiddenFile.formatted(hidden(key.replace(" file", "") + ".txt"));
                        case "named file" -> "open(given['" + variable(key) + "']).read()";
                        case "file in folder" -> "open(given['" + variable(key) + "'] + os.sep + 'part.txt').read()";
                        case "module" -> "rate()";
                        case "plugin" -> "importlib.import_module('plugin_' + 'rates').RATE";
                        case "project file" -> "os.popen('cat tables/fir' + 'st.txt').read()";
                        case "package" -> "rates.VERSION";
                        default -> "given['" + variable(key) + "']";
                    });
        }
        for (Step earlier : step.earlier())
            words.add(
                    earlier.kind() == Kind.PLAIN
                            ? "given['" + earlier.name() + "']"
                            : hiddenFile.formatted(hidden(earlier.name() + ".txt")));
        return """

                def make_%s(**given):
                %s    with open('%s', 'a') as log:
                        log.write('%1$s\\n')
                    made = '%1$s=' + ','.join(map(str, [%s]))
                    %s
                """.formatted(
                        step.name(),
                        imports,
                        log(),
                        String.join(", ", words),
                        step.kind() == Kind.PLAIN
                                ? "return made"
                                : "with open('" + pipeline.file(step) + "', 'w') as file:\n        file.write(made)");
    }
}
