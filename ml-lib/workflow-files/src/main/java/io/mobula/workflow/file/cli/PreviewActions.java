package io.mobula.workflow.file.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.cli.Console;
import io.mobula.run.view.Words;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.cli.GivenOptions;
import io.mobula.workflow.cli.RefreshOptions;
import io.mobula.workflow.cli.SliceOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code mobula preview}. It finds out what a name stands for, and {@link PreviewAnswers} answers for that.
 * The script {@code mobula} starts programs itself.
 *
 * @param isFunction whether a name has the form of a function that is a workflow, such as {@code flows:nightly}
 */
public record PreviewActions(Console console, WorkflowActions files, Predicate<String> isFunction) {
    public static final String SUMMARY = "Say what would run again, and why.";

    enum Kind {
        RUN,
        WORKFLOW,
        ASSET,
        FILE
    }

    @Command(
            name = "preview",
            customSynopsis = {
                "mobula preview NAME [JSON] [OPTION...]",
                "       mobula preview --run-program [-cp PATH] PROGRAM [ARGUMENT...]"
            },
            description = {
                SUMMARY + " No step and no trial runs.",
                "",
                "The answer is about a retry of a run, or a refresh of an asset. For a workflow or its file it is about a refresh of its assets, or else about a new run.",
                "",
                "A PROGRAM is a .java, .jar or .py file. It ends at its first workflow, sweep or training run that has work. Its code and tasks before that really run."
            },
            footer = {
                "",
                "Examples:",
                "  mobula preview nightly.yaml",
                "  mobula preview nightly-7 --file nightly.yaml",
                "  mobula preview --run-program search.py"
            })
    int preview(
            @Parameters(paramLabel = "NAME", description = "A run, an asset, a registered workflow or a workflow file.")
                    String name,
            @Parameters(paramLabel = "JSON", arity = "0..1", description = "The input of a new run or a refresh.")
                    Optional<String> input,
            @Option(names = "--as", paramLabel = "KIND", description = "What NAME is: run, workflow, asset or file.")
                    Optional<Kind> as,
            @Option(names = "--new-run", description = "Ask about a new run, and not a refresh or a retry.")
                    boolean isNewRun,
            @Option(
                            names = "--from",
                            paramLabel = "STEP|DATE",
                            description = SliceOptions.FROM + " Refresh: the first day.")
                    @Nullable
                    List<String> from,
            @Option(names = "--env", paramLabel = "NAME", description = "An environment of mobula.yaml or the catalog.")
                    Optional<String> environment,
            @Option(names = "--file", paramLabel = "FILE", description = "Retry: use this workflow file.")
                    Optional<Path> file,
            @Option(names = "--latest", description = "Retry: use the registered code.") boolean isLatest,
            @Option(names = "--keep", paramLabel = "STEP", description = "Retry: keep the result of this step.")
                    Optional<String> kept,
            @Option(
                            names = "--if-changed",
                            paramLabel = "CHOICE",
                            description = "Retry: keep or repeat the saved work of a changed sweep or training run.")
                    Optional<String> ifChanged,
            @Option(names = "--to", paramLabel = "DATE", description = "Refresh: the last day.") Optional<String> to,
            @Option(names = "--partition", paramLabel = "KEY", description = "Refresh: only this partition.") @Nullable
                    List<String> partitions,
            @Option(names = "--force", description = "Refresh: also if the asset is fresh.") boolean isForced,
            @Option(names = "--key", paramLabel = "KEY", description = "New run: its key.") Optional<String> key,
            @Option(names = "--scheduled-for", paramLabel = "TIME", description = "New run of a file: its time.")
                    Optional<String> time,
            @Option(names = "--up-to", paramLabel = "ASSET", description = "New run: the steps up to this asset.")
                    @Nullable
                    List<String> upTo,
            @Option(names = "--only", paramLabel = "ASSET", description = "New run: only the step of this asset.")
                    @Nullable
                    List<String> only,
            @Option(names = "--missing-assets", description = "New run: the steps from the missing assets on.")
                    boolean missing) {
        GivenOptions given = new GivenOptions()
                .values("--from", from)
                .value("--env", environment)
                .value("--file", file)
                .flag("--latest", isLatest)
                .value("--keep", kept)
                .value("--if-changed", ifChanged)
                .value("--to", to)
                .values("--partition", partitions)
                .flag("--force", isForced)
                .value("--key", key)
                .value("--scheduled-for", time)
                .values("--up-to", upTo)
                .values("--only", only)
                .flag("--missing-assets", missing);
        var start = RunRequest.toStart(input, key, time, SliceOptions.of(upTo, from, only, missing));
        var refresh = new RefreshOptions(start.from(), to, partitions, Optional.empty(), input);
        var answers = new PreviewAnswers(console.orLocal(), given, start, refresh, isForced, isNewRun);
        // A session gets the jars of a YAML file only if it opens after that file was read.
        boolean isYaml = name.matches(".*\\.ya?ml") && Files.isRegularFile(Path.of(name));
        Kind kind = as.or(() -> file.map(_ -> Kind.RUN))
                .orElseGet(() -> isYaml
                        ? Kind.FILE
                        : onlyKind(name, isFunction.test(name.substring(name.lastIndexOf('/') + 1))));
        return switch (kind) {
            case RUN -> answers.ofRun(name);
            case WORKFLOW -> answers.ofWorkflow(name);
            case ASSET -> answers.ofAsset(name);
            case FILE ->
                files.withFile(Path.of(name), environment, loaded -> {
                    if (isYaml && as.isEmpty()) {
                        var _ = onlyKind(name, true);
                    }
                    return answers.ofFile(loaded, environment);
                });
        };
    }

    /** Throws {@link IllegalArgumentException} unless the name stands for exactly one thing. */
    private Kind onlyKind(String name, boolean isFile) {
        Mobula mobula = console.connect("runs and assets");
        Workflows workflows = Workflows.on(mobula);
        RunClient client = RunClient.of(mobula);
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        if (isFile) kinds.add(Kind.FILE);
        if (workflows.find(name).isPresent()) kinds.add(Kind.RUN);
        if (new RegisteredWorkflows(client)
                .list().stream().anyMatch(one -> one.workflow().equals(name))) kinds.add(Kind.WORKFLOW);
        if (new RecipeStore(client.journal()).byAsset().containsKey(name)) kinds.add(Kind.ASSET);
        if (kinds.size() == 1) return kinds.iterator().next();
        String quoted = "'" + PrintableText.of(name) + "'";
        if (kinds.size() > 1)
            throw new IllegalArgumentException(quoted + " has several meanings. Add "
                    + kinds.stream()
                            .map(kind -> "`--as " + Words.of(kind) + "`")
                            .collect(Collectors.joining(" or ")));
        if (Files.isRegularFile(Path.of(name)))
            throw new IllegalArgumentException(
                    "If " + quoted
                            + " is a workflow file, add `--as file`. A program must be a .java, .jar or .py file, and stand directly after `mobula preview --run-program`");
        throw new IllegalArgumentException(
                "No file, run, registered workflow or registered asset has the name " + quoted
                        + ". For a sweep, or for a workflow that is not registered, name its file or its program. `mobula runs` lists the runs");
    }
}
