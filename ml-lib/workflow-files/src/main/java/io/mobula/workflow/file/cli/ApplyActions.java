package io.mobula.workflow.file.cli;

import io.mobula.api.error.CodedException;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.cli.Console;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.file.folder.Manifest;
import io.mobula.workflow.file.folder.Places;
import io.mobula.workflow.spi.DeploymentFiles;
import io.mobula.yaml.Mistake;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code mobula apply} and {@code mobula plan}. */
public record ApplyActions(Console console, WorkflowActions.Reader reader) {
    public static final String APPLY = "Bring the workflows and deployments of a folder or of files to the cluster.";
    public static final String PLAN = "Show what apply would change.";
    private static final String SOURCE =
            "The owner of the definitions. Default: the source in mobula.yaml, else the repository and folder.";
    private static final String TAKE_OVER = "Also replace what another source owns.";
    private static final String DROP_WAITING = "Also make changes that drop waiting work or cancel a backfill.";
    private static final String PATHS =
            "One folder with its subfolders, or else YAML files and Python functions such as flows.py:daily.";
    private static final String PRUNE = "Remove what the source owns and the folder lacks. Runs and data stay.";
    private static final String ENVIRONMENT = "An environment of mobula.yaml or the catalog.";
    private static final String HOW_TO_EXCLUDE =
            " If a file is not for Mobula, name it under \"exclude\" in " + Manifest.FILE + ".";
    private static final int REFUSED = 1;
    private static final int WRONG_FILE = 2;
    private static final int DIFFERS = 3;

    @Command(name = "plan", description = PLAN, footer = "%nExample: mobula plan pipelines --prune")
    int plan(
            @Parameters(paramLabel = "PATH", arity = "1..*", description = PATHS) List<Path> paths,
            @Option(names = "--prune", description = PRUNE) boolean prunes,
            @Option(names = "--env", paramLabel = "NAME", description = ENVIRONMENT) Optional<String> environment,
            @Option(names = "--source", paramLabel = "NAME", description = SOURCE) Optional<String> source,
            @Option(names = "--take-over", description = TAKE_OVER) boolean takesOver,
            @Option(names = "--drop-waiting", description = DROP_WAITING) boolean dropsWaiting,
            @Option(names = "--check", description = "Exit with 3 if there are changes.") boolean checks)
            throws IOException {
        return withUpdates(new FolderRequest(paths, source, environment, prunes, takesOver, dropsWaiting), updates -> {
            updates.forEach(update -> update.plan().print(console, update.project()));
            return summarize(updates, "Plan: %s to add, %s to change, %s to remove, %s up to date.") && checks
                    ? DIFFERS
                    : 0;
        });
    }

    @Command(name = "apply", description = APPLY, footer = "%nExample: mobula apply pipelines --prune")
    int apply(
            @Parameters(paramLabel = "PATH", arity = "1..*", description = PATHS) List<Path> paths,
            @Option(names = "--prune", description = PRUNE) boolean prunes,
            @Option(names = "--env", paramLabel = "NAME", description = ENVIRONMENT) Optional<String> environment,
            @Option(names = "--source", paramLabel = "NAME", description = SOURCE) Optional<String> source,
            @Option(names = "--take-over", description = TAKE_OVER) boolean takesOver,
            @Option(names = "--drop-waiting", description = DROP_WAITING) boolean dropsWaiting)
            throws IOException {
        return withUpdates(new FolderRequest(paths, source, environment, prunes, takesOver, dropsWaiting), updates -> {
            updates.forEach(update -> update.workflows().claims().checkWritable());
            for (ProjectUpdate update : updates) if (!tryApply(update)) return REFUSED;
            var _ = summarize(updates, "Applied: %s added, %s changed, %s removed, %s up to date.");
            return 0;
        });
    }

    private boolean tryApply(ProjectUpdate update) {
        update.plan().print(console, update.project());
        try {
            update.apply();
        } catch (CodedException
                | IllegalStateException
                | IllegalArgumentException
                | UncheckedIOException
                | Mistake failure) {
            Refusals.tell(console, failure);
            console.warn("Project " + update.project()
                    + " is applied only in part. Fix the cause, and run the command again.");
            return false;
        }
        update.workflows().triggerProblems().forEach(console::warn);
        return true;
    }

    /** Runs the action only if all files are right, and no project refuses a change. */
    private int withUpdates(FolderRequest request, ToIntFunction<List<ProjectUpdate>> action) throws IOException {
        DeploymentFiles serving = ServiceLoader.load(DeploymentFiles.class, ApplyActions.class.getClassLoader())
                .findFirst()
                .orElseGet(WithoutServing::new);
        try (var files = new FolderReader(reader, serving, request.environment())) {
            List<SourceFolder> folders = request.isFolder()
                    ? files.read(request.folder(), request.source())
                    : files.readFiles(request.paths(), request.source());
            files.skipped().forEach(console::warn);
            if (!files.mistakes().isEmpty()) {
                Refusals.tellAll(console, files.mistakes());
                console.warn("Nothing has changed." + (request.isFolder() ? HOW_TO_EXCLUDE : ""));
                return WRONG_FILE;
            }
            check(folders, request);
            if (!console.terminal().hasCluster()) {
                console.warn("No cluster is running, and a registered workflow needs one. Start it with"
                        + " `mobula cluster up`, or run the file once with `mobula workflow run FILE`.");
                return REFUSED;
            }
            List<ProjectUpdate> updates = compare(folders, request, serving);
            updates.forEach(update -> update.plan().warnings().forEach(console::warn));
            List<String> refusals = updates.stream()
                    .flatMap(update ->
                            update.plan().refusals().stream().map(text -> "Project " + update.project() + ": " + text))
                    .toList();
            if (refusals.isEmpty()) return action.applyAsInt(updates);
            refusals.forEach(console::warn);
            updates.forEach(
                    update -> update.plan().causes().forEach(console.terminal().outcome()::addCodeOf));
            console.warn("Nothing has changed.");
            return REFUSED;
        } catch (Mistake mistake) {
            Refusals.tell(console, mistake);
            return WRONG_FILE;
        }
    }

    private void check(List<SourceFolder> folders, FolderRequest request) {
        if (folders.stream().allMatch(SourceFolder::isEmpty))
            throw new IllegalArgumentException(
                    PrintableText.of(Places.shown(request.paths().getFirst())
                            + " has no workflow and no deployment, so nothing has changed. Check the path"));
        for (SourceFolder folder : folders) {
            folder.manifest().checkProject(console.terminal().chosenProject());
            if (request.isFolder()
                    && folder.source().startsWith(Places.UPLOAD)
                    && !(folder.isEmpty() && folder.manifest().project().isEmpty()))
                throw new IllegalArgumentException("An uploaded folder needs a source. Name it in " + folder.manifest()
                        + ", or with the parameter source");
            if (request.prunes() && !request.covers(folder) && !folder.isEmpty())
                throw new IllegalArgumentException(
                        "--prune needs all files of a source. Give the folder of " + folder.manifest());
        }
    }

    private List<ProjectUpdate> compare(List<SourceFolder> all, FolderRequest request, DeploymentFiles serving)
            throws IOException {
        List<SourceFolder> required =
                all.stream().filter(SourceFolder::needsProject).toList();
        boolean namesAllProjects =
                required.stream().allMatch(one -> one.manifest().project().isPresent());
        all.stream()
                .flatMap(folder -> folder.workflows().stream())
                .forEach(entry -> entry.file().neededFolder().ifPresent(console.terminal()::offer));
        var sessions = new Sessions(
                console.terminal(), required.getFirst().manifest().project().filter(_ -> namesAllProjects));
        new InnerWorkflows(all, sessions).keepRegistered().forEach(console::warn);
        Map<ProjectName, List<SourceFolder>> byProject = all.stream()
                .filter(SourceFolder::needsProject)
                .collect(Collectors.groupingBy(
                        one -> sessions.resolve(one.manifest().project()), TreeMap::new, Collectors.toList()));
        var updates = new ArrayList<ProjectUpdate>();
        for (var project : byProject.entrySet())
            updates.add(ProjectUpdate.of(project.getKey(), project.getValue(), request, sessions, serving));
        if (!request.isFolder()) return updates;
        var orphans = new Orphans(request, byProject, updates);
        for (ProjectName project : sessions.projects())
            orphans.warning(project, RecordJournal.of(RunStorage.of(sessions.view(project))))
                    .ifPresent(console::warn);
        return updates;
    }

    /** Returns whether there are changes. */
    private boolean summarize(List<ProjectUpdate> updates, String format) {
        List<Plan.Effect> effects = updates.stream()
                .flatMap(update -> update.plan().items())
                .map(Plan.Item::effect)
                .toList();
        boolean hasChanges = effects.stream().anyMatch(effect -> effect != Plan.Effect.NONE);
        Object[] counts = Stream.of(Plan.Effect.values())
                .map(effect -> Collections.frequency(effects, effect))
                .toArray();
        console.print(hasChanges ? format.formatted(counts) : "No changes: " + effects.size() + " up to date.");
        return hasChanges;
    }
}
