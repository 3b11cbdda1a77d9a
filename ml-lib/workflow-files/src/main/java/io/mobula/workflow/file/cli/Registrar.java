package io.mobula.workflow.file.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.notification.Notifications;
import io.mobula.run.cli.Console;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.Fingerprint;
import io.mobula.workflow.file.folder.Manifest;
import io.mobula.workflow.file.folder.Places;
import io.mobula.workflow.file.loaded.LoadedFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The earlier spellings {@code workflow plan} and {@code workflow apply}. They keep their released output, and refuse less
 * than {@link ApplyActions}.
 */
record Registrar(Console console, Optional<String> source, boolean takesOver, boolean dropsWaiting) {
    private static final int SHOWN_HASH_CHARS = 12;

    static String brief(Fingerprint fingerprint) {
        return fingerprint.hash().substring(0, SHOWN_HASH_CHARS);
    }

    int plan(List<LoadedFile> files) {
        return compare(
                files,
                (_, changes) -> changes.forEach(change -> print(change, "would be registered", "would change", "")));
    }

    int apply(List<LoadedFile> files) {
        return compare(files, (state, changes) -> {
            state.claims()
                    .set(changes.stream()
                            .filter(change -> !isCopy(change))
                            .collect(Collectors.toMap(WorkflowChange::name, WorkflowChange::claim)));
            changes.forEach(change -> change.attached().rename(mobula(), console.terminal()::recordChange));
            for (WorkflowChange change : changes) {
                change.apply(this::mobula, dropsWaiting, console.terminal()::recordChange);
                print(
                        change,
                        "is registered",
                        "has changed",
                        change.versions()
                                .current()
                                .map(number -> ", version " + number)
                                .orElse(""));
            }
            triggerProblems(
                            mobula(),
                            files.stream().map(LoadedFile::name).collect(Collectors.toSet()),
                            brokenReferences(state, changes))
                    .forEach(console::warn);
        });
    }

    /** Comes after all files, because a trigger may watch one from a later file. Leaves out those that the plan has warned of. */
    static List<String> triggerProblems(Mobula mobula, Set<String> workflows, BrokenReferences warned) {
        Set<String> reported = warned.watchers();
        Stream<String> ofTriggers = Triggers.on(mobula).list().stream()
                .filter(trigger -> workflows.contains(trigger.workflow())
                        && !reported.contains(trigger.name())
                        && !trigger.problem().isEmpty())
                .map(trigger -> "Warning about trigger " + trigger.name() + ": " + trigger.problem() + ".");
        Stream<String> ofNotifications = Notifications.on(mobula).list().stream()
                .filter(rule ->
                        rule.notification().workflow().map(workflows::contains).orElse(true)
                                && !rule.problem().isEmpty())
                .map(rule -> "Warning: the messages of notification " + rule.name() + " do not arrive: "
                        + rule.problem() + ".");
        return Stream.concat(ofTriggers, ofNotifications).toList();
    }

    static boolean hasCluster(Console console) {
        if (console.terminal().hasCluster()) return true;
        console.warn("No cluster is running, and a registered workflow needs one. Start it with `mobula cluster up`,"
                + " or run the file once with `mobula workflow run FILE`.");
        return false;
    }

    /** Runs the action unless a change is refused, and returns the exit code. */
    private int compare(List<LoadedFile> files, BiConsumer<ProjectState, List<WorkflowChange>> action) {
        if (!hasCluster(console)) return 1;
        var state = ProjectState.read(mobula());
        List<WorkflowChange> changes = files.stream()
                .map(file -> new WorkflowChange(file, origin(file), mobula(), state))
                .toList();
        changes.forEach(change -> change.missingSecrets().forEach(console::warn));
        var refusals = new ArrayList<String>();
        for (WorkflowChange change : changes) {
            if (!takesOver) refusals(change, state).forEach(refusals::add);
            change.forgottenEnvironment().ifPresent(refusals::add);
            if (!dropsWaiting) refusals.addAll(change.attached().losses());
        }
        refusals.forEach(refusal -> console.warn(refusal + "."));
        if (!refusals.isEmpty()) return 1;
        brokenReferences(state, changes).warnings().forEach(console::warn);
        action.accept(state, changes);
        return 0;
    }

    private BrokenReferences brokenReferences(ProjectState state, List<WorkflowChange> changes) {
        return new BrokenReferences(state, RecordJournal.of(RunStorage.of(mobula())), changes, Map.of());
    }

    private Origin origin(LoadedFile file) {
        Manifest manifest =
                Manifest.covering(Places.real(file.path().toAbsolutePath().resolveSibling("")));
        manifest.checkProject(Optional.of(RunStorage.of(mobula()).project()));
        return Origin.of(manifest.sourceName(source), file.path());
    }

    /** Scripts for earlier releases name no source. So a file may replace what no source owns. */
    private Stream<String> refusals(WorkflowChange change, ProjectState state) {
        return Stream.concat(
                change.refusal().filter(_ -> replacesOtherFile(change)).stream(),
                change.foreignAttachments().stream()
                        .filter(old -> state.claims().find(old.workflow()).isPresent())
                        .map(change::refusal));
    }

    /** An equal file of another source changes nothing, not even the owner. */
    private boolean isCopy(WorkflowChange change) {
        return !takesOver && change.owner().isPresent() && change.refusal().isPresent() && !change.changesDefinition();
    }

    private boolean replacesOtherFile(WorkflowChange change) {
        return !takesOver && change.owner().isPresent() && change.refusal().isPresent() && !isCopy(change);
    }

    private void print(WorkflowChange change, String ifNew, String ifChanged, String version) {
        List<String> lines = isCopy(change) ? List.of() : change.lines();
        String state = change.isNew() ? ifNew : lines.isEmpty() ? "is up to date" : ifChanged;
        console.print("Workflow %s %s (hash %s%s)%s"
                .formatted(
                        change.name(),
                        state,
                        brief(change.file().workflow().fingerprint()),
                        version,
                        lines.isEmpty() ? "." : ":"));
        lines.forEach(line -> console.print("  " + line));
    }

    private Mobula mobula() {
        return console.terminal().mobula();
    }
}
