package io.mobula.workflow.file.cli;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.cli.Actions;
import io.mobula.run.cli.Console;
import io.mobula.workflow.cli.FileRetry;
import io.mobula.workflow.cli.SliceOptions;
import io.mobula.workflow.file.WorkflowFileException;
import io.mobula.workflow.file.loaded.FileJars;
import io.mobula.workflow.file.loaded.LoadedFile;
import io.mobula.yaml.Mistake;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions of {@code mobula workflow}. */
@Command(footer = "%nExample: mobula workflow run report.yaml '{\"day\": \"2026-03-01\"}'")
public record WorkflowActions(Console console, WorkflowActions.Reader reader, Function<ClassLoader, ?> schemas) {

    private static final String FILES = "The workflow files.";
    private static final String ENVIRONMENT = "An environment of mobula.yaml or the catalog.";
    private static final String WORKFLOW = "The name of a registered workflow.";
    private static final int WRONG_FILE = 2;
    private static final int SHOWN_HASH_CHARS = 12;

    /** Reads a file, and adds its class path to the jars. */
    public interface Reader {
        LoadedFile read(Path path, FileJars jars, Optional<String> environment);
    }

    @Command(name = "lint", description = "Print all mistakes of the files. Needs no cluster.")
    int lint(
            @Parameters(paramLabel = "FILE", arity = "1..*", description = FILES) List<Path> paths,
            @Option(names = "--env", paramLabel = "NAME", description = ENVIRONMENT) Optional<String> environment) {
        int exitCode = 0;
        for (Path path : paths)
            exitCode |= withFile(path, environment, file -> {
                var workflow = file.workflow();
                console.print("%s is valid: workflow %s, hash %s"
                        .formatted(
                                path,
                                workflow.name(),
                                workflow.fingerprint().hash().substring(0, SHOWN_HASH_CHARS)));
                return 0;
            });
        return exitCode;
    }

    @Command(name = "versions", description = "List the kept versions of a workflow.")
    void versions(
            @Parameters(paramLabel = "WORKFLOW", description = WORKFLOW) String name,
            @Option(names = "--json", description = Actions.JSON) boolean json) {
        var reports = VersionReports.of(console, name);
        if (json) console.printJson(reports.all());
        else reports.list();
    }

    @Command(name = "show", description = "Show a version with its labels, steps and files.")
    void show(
            @Parameters(paramLabel = "WORKFLOW", description = WORKFLOW) String name,
            @Parameters(paramLabel = "VERSION", arity = "0..1", description = "Default: the current version.")
                    Optional<Integer> number) {
        VersionReports.of(console, name).show(number);
    }

    @Command(name = "diff", description = "Compare two versions of a workflow.")
    void diff(
            @Parameters(paramLabel = "WORKFLOW", description = WORKFLOW) String name,
            @Parameters(
                            paramLabel = "FROM",
                            arity = "0..1",
                            description = "Default: the version before the current one.")
                    Optional<Integer> from,
            @Parameters(paramLabel = "TO", arity = "0..1", description = "Default: the current version.")
                    Optional<Integer> to) {
        VersionReports.of(console, name).compare(from, to);
    }

    @Command(name = "rollback", description = "Make a kept version the current one.")
    void rollback(
            @Parameters(paramLabel = "WORKFLOW", description = WORKFLOW) String name,
            @Parameters(paramLabel = "VERSION", description = "The number of the version.") int number) {
        VersionReports.of(console, name).rollBack(number);
    }

    @Command(
            name = "run",
            description = "Run a file, and print its result.",
            footer = "%n`mobula runs retry RUN --file FILE` continues a run that has failed or was interrupted.")
    int run(
            @Parameters(paramLabel = "FILE", description = "The workflow file.") Path path,
            @Parameters(
                            paramLabel = "JSON",
                            arity = "0..1",
                            description = "The input of the run; - reads it from standard input.")
                    Optional<String> input,
            @Option(names = "--key", paramLabel = "KEY", description = "Start only one run for this key.")
                    Optional<String> key,
            @Option(
                            names = "--scheduled-for",
                            paramLabel = "TIME",
                            description = "The value of run.scheduled. Default: now.")
                    Optional<String> scheduledFor,
            @Option(names = "--up-to", paramLabel = "ASSET", description = SliceOptions.UP_TO) @Nullable
                    List<String> upTo,
            @Option(names = "--from", paramLabel = "STEP", description = SliceOptions.FROM) @Nullable List<String> from,
            @Option(names = "--only", paramLabel = "ASSET", description = SliceOptions.ONLY) @Nullable
                    List<String> only,
            @Option(names = "--missing-assets", description = SliceOptions.MISSING) boolean missing,
            @Option(names = "--env", paramLabel = "NAME", description = ENVIRONMENT) Optional<String> environment,
            @Option(names = "--local", description = "Run in this process, also if a cluster runs.") boolean local,
            @Option(names = "--detach", description = "Print the id of the run, and do not wait for its end.")
                    boolean detach,
            @Option(names = "--show-secrets", description = "Do not mask secrets in the result.") boolean showsSecrets,
            @Option(names = "--dry-run", hidden = true) boolean isDryRun) {
        var request = RunRequest.toStart(
                input.map(WorkflowActions::inputText), key, scheduledFor, SliceOptions.of(upTo, from, only, missing));
        var printer = new ResultPrinter(console.terminal(), showsSecrets);
        Console place = place(new Console(console.terminal(), local), detach);
        return withFile(path, environment, file -> {
            var run = new FileRun(place, file, environment, request, printer, detach);
            if (isDryRun) return place.printDryRun(Optional.empty(), run::execute);
            return run.execute();
        });
    }

    /** Carries out {@code mobula runs retry --file}, and returns the exit code. */
    public int retry(FileRetry retry) {
        RunRequest request = retry.unlessEnded() ? RunRequest.toContinue(retry.run()) : RunRequest.toRetry(retry);
        var printer = new ResultPrinter(console.terminal(), retry.showsSecrets());
        Console place = place(console, retry.detaches());
        return withFile(
                retry.file(),
                retry.environment(),
                file -> new FileRun(place, file, retry.environment(), request, printer, retry.detaches())
                        .retryOrContinue());
    }

    private static Console place(Console asked, boolean detaches) {
        Console place = asked.orLocal();
        if (detaches && place.isLocal())
            throw new IllegalArgumentException("--detach needs a cluster, because a local run stops with this command");
        return place;
    }

    private static String inputText(String given) {
        try {
            return given.equals("-") ? new String(System.in.readAllBytes(), StandardCharsets.UTF_8) : given;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Command(name = "schema", description = "Print the JSON schema of the files, for editors.")
    void schema(
            @Parameters(paramLabel = "JAR", arity = "0..*", description = "Jars or folders with further kinds of step.")
                    @Nullable
                    List<Path> paths) {
        try (var jars = new FileJars()) {
            for (Path path : Objects.requireNonNullElse(paths, List.<Path>of())) {
                if (!Files.exists(path)) throw new IllegalArgumentException(PrintableText.of(path + " does not exist"));
                jars.add(List.of(path.toUri().toURL()));
            }
            console.printJson(schemas.apply(jars));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Runs the action unless the file has mistakes. A session that it opens sends the file's jars to the nodes. */
    int withFile(Path path, Optional<String> environment, ToIntFunction<LoadedFile> action) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (var jars = new FileJars()) {
            LoadedFile file;
            try {
                file = reader.read(path, jars, environment);
            } catch (WorkflowFileException mistakes) {
                Refusals.tell(console, mistakes);
                return WRONG_FILE;
            }
            file.warnings().forEach(console::warn);
            if (jars.getURLs().length > 0) thread.setContextClassLoader(jars);
            file.neededFolder().ifPresent(console.terminal()::offer);
            return action.applyAsInt(file);
        } catch (Mistake inManifest) {
            Refusals.tell(console, inManifest);
            return WRONG_FILE;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
