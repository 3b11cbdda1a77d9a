package io.mobula.workflow.cli;

import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.cli.Actions;
import io.mobula.run.cli.Console;
import io.mobula.run.log.Retention;
import io.mobula.run.record.DryStart;
import io.mobula.run.view.JsonSignal;
import io.mobula.run.view.JsonText;
import io.mobula.run.view.RunHints;
import io.mobula.run.view.RunNotes;
import io.mobula.run.view.Words;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.artifact.ArtifactLineage;
import io.mobula.workflow.internal.Durations;
import io.mobula.workflow.library.ChosenChange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions of {@code mobula runs}. */
@Command(footer = "%nExample: mobula runs signal release-3 approve '{\"by\": \"ops\"}'")
public record RunsActions(Console console, RunsAccess access) {
    private static final String RUN = "The id of the run.";
    private static final String WORKFLOW = "The name of a registered workflow.";

    @Command(name = "list", description = "List the deployments and the newest runs.")
    void list(
            @Parameters(paramLabel = "WORKFLOW", arity = "0..1", description = "List only the runs of this workflow.")
                    Optional<String> workflow,
            @Option(
                            names = "--state",
                            paramLabel = "STATE",
                            description = "List only the runs in this state, such as failed.")
                    Optional<String> stateName,
            @Option(names = "--label", paramLabel = "KEY[=VALUE]", description = Actions.LABEL) @Nullable
                    List<String> labels,
            @Option(names = "--all", description = "List all runs.") boolean all,
            @Option(names = "--json", description = Actions.JSON) boolean json) {
        Optional<RunStatus.State> state = stateName.map(RunsActions::state);
        RunReports reports = connect();
        Predicate<String> labelled =
                new RegisteredWorkflows(reports.client()).labelled(Objects.requireNonNullElse(labels, List.of()));
        if (workflow.isEmpty() && state.isEmpty() && labels == null) reports.list(form(all, json));
        else
            reports.list(
                    form(all, json),
                    run -> labelled.test(run.workflow())
                            && workflow.map(run.workflow()::equals).orElse(true)
                            && state.map(run.state()::equals).orElse(true));
    }

    @Command(name = "show", description = "Show what each step of a run does or waits for.")
    void show(
            @Parameters(paramLabel = "RUN", description = RUN) String id,
            @Option(names = "--all", description = "Show all steps.") boolean all,
            @Option(names = "--json", description = Actions.JSON) boolean json) {
        connect().show(id, form(all, json));
    }

    @Command(name = "logs", description = "Print the output and the exceptions of steps.")
    void logs(
            @Parameters(paramLabel = "RUN", description = RUN) String id,
            @Parameters(paramLabel = "STEP", arity = "0..1", description = "The path of a step. Default: all steps.")
                    Optional<String> step) {
        RunReports reports = connect();
        reports.logs(reports.find(id), step.orElse(""));
    }

    @Command(name = "debug", description = "Run a failed step on this machine, in pdb or a Java debugger.")
    int debug(
            @Parameters(paramLabel = "RUN", description = RUN) String id,
            @Parameters(paramLabel = "STEP", arity = "0..1", description = "A task. Default: the failed one.")
                    Optional<String> step,
            @Option(names = "--jar", paramLabel = "JAR", description = "Take the code from this jar or class path.")
                    Optional<String> classPath,
            @Option(names = "--port", paramLabel = "N", description = "For a Java debugger. Default: 5005.")
                    Optional<Integer> port)
            throws IOException, InterruptedException {
        return new DebugAction(connect(), JarOption.parse(classPath), port).run(id, step);
    }

    @Command(name = "graph", description = "Print the graph of a run for Mermaid, or as an image.")
    void graph(
            @Parameters(paramLabel = "RUN", description = RUN) String id,
            @Option(names = "--svg", description = "Print an SVG image with the states of the steps.") boolean svg) {
        Run<?> run = connect().find(id);
        console.terminal()
                .out()
                .print(svg ? SvgGraph.of(run) : SvgGraph.graph(run).toMermaid());
    }

    @Command(name = "export", description = "Write the records of a run to a new file.")
    void export(
            @Parameters(paramLabel = "RUN", description = RUN) String id,
            @Parameters(paramLabel = "FILE", description = "The file. It must not exist.") Path file) {
        Run<?> run = connect().find(id);
        try {
            run.export(file);
        } catch (UncheckedIOException unwritable) {
            throw new IllegalArgumentException(unwritable.getMessage(), unwritable);
        }
        console.print("Run " + id + " is exported to " + file);
    }

    @Command(name = "artifacts", description = "List the artifacts that the steps of a run have saved.")
    void artifacts(
            @Parameters(paramLabel = "RUN", description = RUN) String id,
            @Option(
                            names = "--save",
                            paramLabel = "FOLDER",
                            description = "Copy the executed notebooks there, or the files of a sweep's trials.")
                    Optional<Path> folder,
            @Option(names = "--json", description = Actions.JSON) boolean json) {
        RunReports reports = connect();
        var artifacts = new ArtifactReports(console, json);
        if (folder.isPresent()) artifacts.save(reports.client(), reports.find(id), folder.get());
        else artifacts.list(reports.find(id));
    }

    @Command(name = "lineage", description = "Show what the artifacts of a run were made from.")
    void lineage(
            @Parameters(paramLabel = "RUN", description = RUN) String id,
            @Parameters(
                            paramLabel = "NAME",
                            arity = "0..1",
                            description = "The name of an artifact. Default: the final ones.")
                    Optional<String> name,
            @Option(names = "--json", description = Actions.JSON) boolean json) {
        RunReports reports = connect();
        new ArtifactReports(console, json)
                .lineage(new ArtifactLineage(reports.client().store()), reports.hints(reports.find(id)), name);
    }

    @Command(name = "workflows", description = "List the registered workflows.")
    void workflows(
            @Option(names = "--label", paramLabel = "KEY[=VALUE]", description = Actions.LABEL) @Nullable
                    List<String> labels) {
        connect().registrations(Objects.requireNonNullElse(labels, List.of()));
    }

    @Command(name = "start", description = "Start a run of a registered workflow.")
    void start(
            @Parameters(paramLabel = "WORKFLOW", description = WORKFLOW) String workflow,
            @Parameters(paramLabel = "JSON", arity = "0..1", description = "The input of the run.")
                    Optional<String> input,
            @Option(names = "--key", paramLabel = "KEY", description = "Start only one run for this key.")
                    Optional<String> key,
            @Option(names = "--up-to", paramLabel = "ASSET", description = SliceOptions.UP_TO) @Nullable
                    List<String> upTo,
            @Option(names = "--from", paramLabel = "STEP", description = SliceOptions.FROM) @Nullable List<String> from,
            @Option(names = "--only", paramLabel = "ASSET", description = SliceOptions.ONLY) @Nullable
                    List<String> only,
            @Option(names = "--missing-assets", description = SliceOptions.MISSING) boolean missing,
            @Option(names = "--dry-run", hidden = true) boolean isDryRun) {
        String json = JsonText.check("input", input.orElse("null"));
        RunClient client = connect().client();
        Supplier<RegisteredWorkflows.Started> start = () ->
                new RegisteredWorkflows(client).start(workflow, json, key, SliceOptions.of(upTo, from, only, missing));
        if (isDryRun) {
            var _ = console.printDryRun(Optional.empty(), () -> {
                String known = start.get().id(); // the start of a new run ends the dry run
                throw DryStart.end(List.of("Nothing would run: run " + known + " has this key already."));
            });
            return;
        }
        RegisteredWorkflows.Started run = start.get();
        console.terminal().recordChange("startRun", run.id());
        console.print("Run %s %s. %s shows its state."
                .formatted(
                        run.id(),
                        run.isNew() ? "has started" : "has this key already",
                        new RunHints(client, run.id()).runs("show")));
    }

    @Command(
            name = "unregister",
            description = "Remove the registration and the versions of a workflow. Its runs and triggers stay.")
    void unregister(@Parameters(paramLabel = "WORKFLOW", description = WORKFLOW) String workflow) {
        new RegisteredWorkflows(connect().client()).unregister(workflow);
        console.terminal().recordChange("unregisterWorkflow", workflow);
        console.print(
                "Workflow " + workflow + " is no longer registered. If it has triggers, they stay and cannot start it:"
                        + " `mobula triggers` lists them, and `mobula triggers remove NAME` removes one.");
    }

    @Command(name = "keep", description = "Set how long the project keeps its ended runs.")
    void keep(
            @Parameters(paramLabel = "AGE", description = "A time such as 90d or 12h. Older runs are deleted.")
                    String age,
            @Option(names = "--gib", paramLabel = "N", description = "The room for all ended runs. Default: unchanged.")
                    Optional<Integer> gib) {
        Duration time = Durations.check("The age of runs", AssetsActions.time("AGE", age));
        if (gib.filter(count -> count < 1).isPresent()) throw new IllegalArgumentException("--gib must be at least 1");
        RunClient client = connect().client();
        Bytes size = gib.map(Bytes::gibi)
                .orElseGet(() -> Bytes.of(Retention.read(client.journal()).sizeBytes()));
        var retention = new Retention(time, size.count());
        retention.write(client.journal());
        console.terminal().recordChange("keepRuns", age);
        retention.apply(client.store(), client.store().list(), client.now());
        console.print("Ended runs are kept for " + age + " and up to " + size + ".");
    }

    @Command(name = "signal", description = "Send a signal to a run.")
    void signal(
            @Parameters(paramLabel = "RUN", description = RUN) String id,
            @Parameters(paramLabel = "NAME", description = "The name of the signal.") String name,
            @Parameters(paramLabel = "JSON", description = "The payload.") String payload,
            @Option(names = "--id", paramLabel = "ID", description = "A second signal with this id is ignored.")
                    Optional<String> signalId) {
        var signal = new JsonSignal(
                name, signalId.orElseGet(() -> UUID.randomUUID().toString()), JsonText.check("payload", payload));
        RunReports reports = connect();
        Run<?> run = reports.find(id);
        String effect = signal.send(reports.client(), id, send -> access.send(run, send));
        console.terminal().recordChange("signalRun", id);
        reports.confirm(run, effect);
    }

    @Command(name = "pause", description = "Start no more tasks of a run.")
    void pause(@Parameters(paramLabel = "RUN", description = RUN) String id) {
        request(id, "pauseRun", Run::pause, "starts no more tasks");
    }

    @Command(name = "resume", description = "Continue a paused run.")
    void resume(@Parameters(paramLabel = "RUN", description = RUN) String id) {
        request(id, "resumeRun", Run::resume, "may start tasks");
    }

    @Command(name = "cancel", description = "Interrupt the tasks of a run, then undo and clean up.")
    void cancel(@Parameters(paramLabel = "RUN", description = RUN) String id) {
        request(id, "cancelRun", Run::cancel, "is being cancelled");
    }

    @Command(name = "kill", description = "Interrupt the tasks of a run, and run nothing more.")
    void kill(@Parameters(paramLabel = "RUN", description = RUN) String id) {
        request(id, "killRun", Run::kill, "is being killed");
    }

    @Command(name = "delete", description = "Delete an ended run with its results.")
    void delete(@Parameters(paramLabel = "RUN", description = RUN) String id) {
        request(id, "deleteRun", Run::delete, "is deleted");
    }

    @Command(
            name = "retry",
            description = "Continue a run, or run some of its steps again.",
            footer = "%n`mobula preview RUN` says what a retry would run, and why.")
    int retry(
            @Parameters(paramLabel = "RUN", description = RUN) String id,
            @Option(
                            names = "--from",
                            paramLabel = "STEP",
                            description = "Run this step again, and those that follow from it.")
                    Optional<String> from,
            @Option(
                            names = "--keep",
                            paramLabel = "STEP",
                            description = "Keep the result of this step although its values differ.")
                    Optional<String> kept,
            @Option(names = "--if-changed", paramLabel = "CHOICE", description = Actions.IF_CHANGED)
                    Optional<String> ifChanged,
            @Option(names = "--latest", description = "Use the registered code, and not the run's own.")
                    boolean isLatest,
            @Option(names = "--new-run", description = "With --from: continue a copy under a new id.") boolean isNew,
            @Option(names = "--now", paramLabel = "STEP", description = "Only end this step's pause between attempts.")
                    Optional<String> pausing,
            @Option(
                            names = "--file",
                            paramLabel = "FILE",
                            description =
                                    "Use this workflow file, and print the result. This also continues an interrupted run.")
                    Optional<Path> file,
            @Option(names = "--unless-ended", description = "With --file: never repeat a run that has ended.")
                    boolean unlessEnded,
            @Option(names = "--env", paramLabel = "NAME", description = "With --file: the name of an environment.")
                    Optional<String> environment,
            @Option(names = "--detach", description = "With --file: do not wait for the result.") boolean detaches,
            @Option(names = "--show-secrets", description = "With --file: do not mask secrets in the result.")
                    boolean showsSecrets,
            @Option(names = "--dry-run", hidden = true) boolean isDryRun) {
        if (from.isPresent() && kept.isPresent())
            throw new IllegalArgumentException("retry takes either --from or --keep");
        if (file.isEmpty() && (unlessEnded || environment.isPresent() || detaches || showsSecrets))
            throw new IllegalArgumentException("--unless-ended, --env, --detach and --show-secrets need --file FILE");
        if (isNew && from.isEmpty()) throw new IllegalArgumentException("--new-run needs --from STEP");
        GivenOptions given = new GivenOptions()
                .value("--from", from)
                .value("--keep", kept)
                .value("--if-changed", ifChanged)
                .flag("--latest", isLatest)
                .flag("--new-run", isNew)
                .value("--file", file);
        if (pausing.isPresent()) given.allowOnly("A retry with --now");
        if (isNew) given.allowOnly("A retry with --new-run", "--new-run", "--from", "--latest");
        if (file.isPresent()) given.allowOnly("A retry with --file", "--file", "--from", "--keep", "--if-changed");
        if (unlessEnded) given.allowOnly("A retry with --unless-ended", "--file");
        Optional<IfChanged> choice = ifChanged.map(ChosenChange::parse);
        IntSupplier retry = () -> {
            if (file.isPresent())
                return new FileRetry(
                                id, file.get(), environment, from, kept, choice, unlessEnded, detaches, showsSecrets)
                        .execute(console);
            if (pausing.isPresent())
                request(id, "retryStepNow", run -> run.retryNow(pausing.get()), "starts the next attempt");
            else if (isNew) replay(id, from.orElseThrow(), isLatest);
            else retryEnded(id, from, kept, choice, isLatest);
            return 0;
        };
        return isDryRun ? console.printDryRun(choice.map(IfChanged::name), retry) : retry.getAsInt();
    }

    private void retryEnded(
            String id, Optional<String> from, Optional<String> kept, Optional<IfChanged> choice, boolean isLatest) {
        RunReports reports = connect();
        Run<?> found = reports.find(id);
        if (isLatest) reports.checkFileIsRegistered(found);
        Run<?> run = isLatest ? found.withRegisteredCode() : found;
        ChosenChange.retryWith(reports.mobula(), run.id(), choice, () -> {
            if (kept.isPresent()) run.retryKeeping(kept.get());
            else from.ifPresentOrElse(run::retryFrom, run::retry);
        });
        console.terminal().recordChange("retryRun", run.id());
        reports.confirm(run, "is being retried");
        if (isLatest) reports.warnOfChangedSteps(run);
        if (!isLatest && run.hasNewerCode())
            console.print("It keeps its own code. With --latest, a retry uses the newer one that is registered.");
    }

    private void replay(String id, String from, boolean isLatest) {
        RunReports reports = connect();
        Run<?> old = isLatest ? reports.find(id).withRegisteredCode() : reports.find(id);
        Run<?> run = old.replayFrom(from);
        console.terminal().recordChange("replayRun", run.id());
        reports.confirm(run, "has started as a replay of " + id);
        if (isLatest) reports.warnOfChangedSteps(run);
    }

    @Command(name = "mark", description = "Mark a failed step as done or skipped, and continue its run.")
    void mark(
            @Parameters(paramLabel = "RUN", description = RUN) String id,
            @Parameters(paramLabel = "STEP", description = "The path of the step.") String step,
            @Parameters(paramLabel = "STATE", description = "Either done or skipped.") String as,
            @Option(
                            names = "--reason",
                            paramLabel = "TEXT",
                            required = true,
                            description = "Why, for the run's history and the audit log.")
                    String reason) {
        Consumer<Run<?>> mark = switch (as) {
            case "done" -> run -> run.markDone(step, reason);
            case "skipped" -> run -> run.markSkipped(step, reason);
            default ->
                throw new IllegalArgumentException(
                        "A step is marked as done or skipped, and not as '" + PrintableText.of(as) + "'");
        };
        RunReports reports = connect();
        Run<?> run = reports.find(id);
        mark.accept(run);
        console.terminal().recordChange("markStep", RunNotes.markSubject(id, step, as, reason));
        reports.confirm(run, "continues, with " + step + " marked as " + as);
    }

    @Command(name = "upgrade", description = "Move a live run to the registered code, if that fits its steps.")
    int upgrade(
            @Parameters(paramLabel = "RUN", description = RUN) String id,
            @Option(names = "--dry-run", description = "Only compare, and exit with 1 if the code does not fit.")
                    boolean isDryRun,
            @Option(names = "--jar", paramLabel = "JAR", description = "Take the code from this jar or class path.")
                    Optional<String> classPath,
            @Option(
                            names = "--workflow",
                            paramLabel = "CLASS.FIELD",
                            description = "The static field with the workflow in the jar.")
                    Optional<String> field) {
        return UpgradeAction.of(id, isDryRun, classPath, field.orElse("")).run(this::connect);
    }

    private void request(String id, String operation, Consumer<Run<?>> request, String effect) {
        RunReports reports = connect();
        Run<?> run = reports.find(id);
        request.accept(run);
        console.terminal().recordChange(operation, run.id());
        reports.confirm(run, effect);
    }

    private RunReports connect() {
        Mobula mobula = console.connect("runs");
        Workflows workflows = Workflows.on(mobula);
        return new RunReports(mobula, workflows, RunClient.of(mobula), console, access);
    }

    private static RunStatus.State state(String word) {
        for (RunStatus.State state : RunStatus.State.values())
            if (Words.of(state).equals(word)) return state;
        throw new IllegalArgumentException("--state needs one of "
                + Arrays.stream(RunStatus.State.values()).map(Words::of).collect(Collectors.joining(", ")));
    }

    private static RunReports.Form form(boolean all, boolean json) {
        if (json) return RunReports.Form.JSON;
        return all ? RunReports.Form.ALL : RunReports.Form.BRIEF;
    }
}
