package io.mobula.controlapi.definitions;

import io.mobula.cli.JobCommand;
import io.mobula.cli.cluster.JvmCommand;
import io.mobula.cli.job.JobNames;
import io.mobula.cli.job.ShellRequest;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The command that applies an uploaded definition.
 *
 * @param action {@code start}, {@code preview}, {@code register}, {@code plan}, {@code apply} or {@code deploy}
 * @param options the words after the file
 * @param input JSON text
 */
record DefinitionCommand(String action, String file, List<String> options, Optional<String> input) {
    /** The entry of the zip file that may hold the input. The command deletes it, so it is no part of the project. */
    static final String INPUT_FILE = ".mobula-input.json";

    /** The key in the metadata that marks the job. */
    static final String MARK = "mobula.definition";

    /**
     * The same for every job. The uploaded folder is left out of the class path, which would otherwise travel as the
     * program's code.
     */
    private static final String SHELL_LINE =
            "exec java $MOBULA_FLAGS -cp \"${CLASSPATH#.:}\" " + JobCommand.class.getName();

    private static final String FLAGS = String.join(" ", JvmCommand.ALWAYS) + " " + String.join(" ", JvmCommand.LEAN)
            + " -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8 -XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    /** The node's variables that tell where packages, models, certificates and caches are. Other jobs do not get them. */
    private static final Pattern INHERITED = Pattern.compile("(UV|MLFLOW)_\\w+|SSL_CERT_(FILE|DIR)|XDG_\\w+_HOME");

    private static final List<String> TEXT_OPTIONS = List.of("key", "retry", "from", "source", "env");

    static DefinitionCommand of(ApiRequest request) {
        String action = request.query("action").orElseThrow();
        String file = request.query("file").orElseThrow();
        if (file.startsWith("/") || List.of(file.split("/", -1)).contains(".."))
            throw ApiException.badRequest(
                    "The file %s is not inside the folder. Give its path in the zip file.".formatted(file));
        allow(request, List.of("input", "key", "retry", "from", "ifChanged"), "start", "preview");
        allow(request, List.of("source", "takeOver", "dropWaiting"), "register", "plan", "apply");
        allow(request, List.of("env"), "start", "preview", "register", "plan", "apply");
        allow(request, List.of("prune"), "plan", "apply");
        var options = new ArrayList<String>();
        for (String name : TEXT_OPTIONS) request.query(name).ifPresent(value -> options.add("--" + name + "=" + value));
        request.query("ifChanged").ifPresent(choice -> options.add("--if-changed=" + choice));
        request.query("takeOver").filter(Boolean::parseBoolean).ifPresent(_ -> options.add("--take-over"));
        request.query("dropWaiting").filter(Boolean::parseBoolean).ifPresent(_ -> options.add("--drop-waiting"));
        request.query("prune").filter(Boolean::parseBoolean).ifPresent(_ -> options.add("--prune"));
        return new DefinitionCommand(action, file, options, request.query("input"));
    }

    private static void allow(ApiRequest request, List<String> parameters, String... actions) {
        if (List.of(actions).contains(request.query("action").orElseThrow())) return;
        for (String name : parameters)
            if (request.query(name).isPresent())
                throw ApiException.badRequest("The parameter %s belongs to the action %s. Leave it out."
                        .formatted(name, String.join(" or ", actions)));
    }

    /** @param hasInputFile whether the zip file has the entry {@link #INPUT_FILE} */
    ShellRequest toJob(Path zip, boolean hasInputFile) {
        if (hasInputFile && (input.isPresent() || !List.of("start", "preview").contains(action)))
            throw ApiException.badRequest(
                    "The zip file has an input in %s. That needs the action start or preview, and no parameter input."
                            .formatted(INPUT_FILE));
        return new ShellRequest(
                JobNames.from(action + "-" + file),
                SHELL_LINE,
                Optional.of(zip),
                variables(command(hasInputFile)),
                Optional.empty(),
                Map.of(MARK, action));
    }

    private JobCommand command(boolean hasInputFile) {
        var words = new ArrayList<String>(
                switch (action) {
                    case "register" -> List.of("apply");
                    case "plan", "apply" -> List.of(action);
                    case "deploy" -> List.of("serve", "deploy");
                    case "preview" -> List.of("workflow", "run", "--dry-run");
                    default -> List.of("workflow", "run", "--detach");
                });
        words.add(file);
        words.addAll(options);
        if (hasInputFile || input.isPresent()) words.add("-");
        return new JobCommand(words, input, Optional.of(INPUT_FILE).filter(_ -> hasInputFile), !action.equals("start"));
    }

    private static Map<String, String> variables(JobCommand command) {
        var all = new TreeMap<>(System.getenv());
        all.keySet().removeIf(INHERITED.asMatchPredicate().negate());
        String cache = JvmCommand.Cache.COMMAND
                .beside(System.getProperty("java.class.path"))
                .map(path -> " -Xlog:aot=off -XX:AOTCache=" + path)
                .filter(flags -> flags.matches("( [\\w:=./+-]+){2}")) // the shell splits the flags at spaces
                .orElse("");
        all.put("MOBULA_FLAGS", FLAGS + cache);
        all.put("MOBULA_UPLOAD", "true"); // the path of the job's folder must not name the source
        all.put(JobCommand.VARIABLE, command.toVariable());
        return all;
    }
}
