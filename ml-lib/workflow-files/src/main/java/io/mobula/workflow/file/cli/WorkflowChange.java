package io.mobula.workflow.file.cli;

import io.mobula.api.Mobula;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.run.log.Claim;
import io.mobula.run.view.Words;
import io.mobula.trigger.BackfillStatus;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.WorkflowVersions;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.folder.SharedVariables;
import io.mobula.workflow.file.loaded.AttachedTrigger;
import io.mobula.workflow.file.loaded.Attachment;
import io.mobula.workflow.file.loaded.LoadedFile;
import io.mobula.yaml.Mistake;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The differences between a file and its project. */
final class WorkflowChange {
    private final LoadedFile file;
    private final Origin origin;
    private final Mobula mobula;
    private final ProjectState state;
    private final Optional<Claim> owner;
    private final Declarations before;
    private final Declarations after;
    private final AttachmentChanges attached;
    private final List<String> steps;
    private final List<String> staleAssets;
    private final List<String> queues;
    private final Map<String, Mistake> missingSecrets;
    private boolean secretsAreHidden;

    /**
     * Throws if a trigger or a notification cannot be set, so that nothing is applied in part.
     *
     * @param mobula a session with the class path of the file
     */
    WorkflowChange(LoadedFile file, Origin origin, Mobula mobula, ProjectState state) {
        this.file = file;
        this.origin = origin;
        this.mobula = mobula;
        this.state = state;
        owner = state.claims().find(file.name());
        before = state.declarations(file.name());
        after = Declarations.of(file.workflow().assets(), Declarations.poolsOf(file));
        attached = AttachmentChanges.of(file.name(), file.attachments(), replaceable(file, state), mobula);
        attached.toSet().forEach(one -> checkUnlessHidden(() -> one.check(mobula, file.workflow())));
        missingSecrets = new TreeMap<>(file.ifSecretIsMissing());
        if (!missingSecrets.isEmpty())
            checkUnlessHidden(() -> mobula.secrets().list().forEach(secret -> missingSecrets.remove(secret.name())));
        steps = versions().plan(file.workflow());
        staleAssets = changesDefinition() ? StaleAssets.lines(file, state, versions()) : List.of();
        queues = steps.isEmpty() ? List.of() : describeQueues();
    }

    /** A function is no file that lists its triggers. So it keeps its schedule. */
    private static SortedMap<String, Attachment> replaceable(LoadedFile file, ProjectState state) {
        if (Files.exists(file.path())) return state.attachments();
        var others = new TreeMap<>(state.attachments());
        others.values()
                .removeIf(one -> one instanceof AttachedTrigger && one.name().equals(file.name() + ".schedule"));
        return others;
    }

    /** Queued causes were accepted for the inputs of an earlier version. */
    private List<String> describeQueues() {
        var lines = new ArrayList<String>();
        for (Attachment one : state.attachments().values()) {
            if (!(one instanceof AttachedTrigger) || !one.workflow().equals(name())) continue;
            long queued = Triggers.on(mobula).status(one.name()).waiting();
            if (queued > 0 && !attached.removed().contains(one))
                lines.add("%s of trigger %s will run the new version, and must fit its inputs"
                        .formatted(Words.count(queued, "queued cause"), one.name()));
        }
        return lines;
    }

    /** A viewer may plan, but may neither list nor read secrets. */
    private void checkUnlessHidden(Runnable checkOfSecrets) {
        try {
            checkOfSecrets.run();
        } catch (ConnectionException refused) {
            if (refused.code() != ErrorCode.ACCESS_DENIED) throw refused;
            secretsAreHidden = true;
        }
    }

    LoadedFile file() {
        return file;
    }

    String name() {
        return file.name();
    }

    boolean isNew() {
        return !state.workflows().containsKey(name());
    }

    Claim claim() {
        return origin.claim(owner)
                .withPools(Declarations.poolsOf(file))
                .withEnvironment(file.environments().chosen());
    }

    AttachmentChanges attached() {
        return attached;
    }

    Declarations declarations() {
        return after;
    }

    Declarations newDeclarations() {
        return after.without(before);
    }

    WorkflowVersions versions() {
        return Workflows.on(mobula).versions(name());
    }

    boolean changesDefinition() {
        return !steps.isEmpty() || !attached.lines().isEmpty();
    }

    /** Empty if there is nothing to do. */
    List<String> lines() {
        var lines = new ArrayList<>(steps);
        lines.addAll(after.changesFrom(before));
        lines.addAll(attached.lines());
        lines.addAll(queues);
        if (changesDefinition())
            for (BackfillStatus backfill : state.backfillsOf(name()))
                lines.add(backfill.id() + " continues" + (steps.isEmpty() ? "" : " with the new version"));
        if (!isNew()) origin.changeOfOwner(owner).ifPresent(lines::add);
        lines.addAll(staleAssets);
        return lines;
    }

    /** Says why the file's source may not replace the workflow. */
    Optional<String> refusal() {
        return owner.map(origin::owns).orElse(isNew())
                ? Optional.empty()
                : Optional.of(origin.refusal("workflow " + name(), owner));
    }

    /**
     * The refusal of a forgotten {@code --env}, which would move the workflow's data to the catalog's base. Unlike a
     * manifest, a catalog needs no choice before the first one, because its base is the default.
     */
    Optional<String> forgottenEnvironment() {
        LoadedFile.Environments environments = file.environments();
        if (isNew()
                || environments.chosen().isPresent()
                || environments.ofCatalog().isEmpty()) return Optional.empty();
        return owner.flatMap(Claim::environment)
                .map(last -> "%s: the workflow %s was applied with the environment %s, and now %s"
                        .formatted(
                                file.path(),
                                name(),
                                Mistake.quote(last),
                                SharedVariables.noChoice(environments.ofCatalog())));
    }

    /** The triggers and notifications of other workflows that those of the file would replace. */
    List<Attachment> foreignAttachments() {
        return attached.toSet().stream()
                .flatMap(one -> Stream.ofNullable(state.attachments().get(AttachmentChanges.title(one))))
                .filter(old -> !old.workflow().equals(name()))
                .toList();
    }

    String refusal(Attachment foreign) {
        return "The %s of %s exists, and is not of workflow %s. Choose another key, or replace it with --take-over"
                .formatted(AttachmentChanges.title(foreign), file.path(), name());
    }

    /** One line for each secret of a step that the project lacks. */
    List<String> missingSecrets() {
        return secretsAreHidden
                ? List.of("The secrets of %s were not checked, because a viewer may not read them."
                        .formatted(file.path()))
                : missingSecrets.values().stream().map(Mistake::asWarning).toList();
    }

    /**
     * The {@link #claim} must be stored first.
     *
     * @param job gives a session of a job in the project, with the class path of the file
     */
    void apply(Supplier<Mobula> job, boolean dropsWaiting, BiConsumer<String, String> audit) {
        if (!steps.isEmpty()) {
            // Registering a workflow on standby starts its decider, which a view of the project cannot do.
            Workflows.on(state.onStandby().contains(name()) ? job.get() : mobula)
                    .register(file.workflow(), claim().source());
            audit.accept("registerWorkflow", name());
        }
        attached.apply(mobula, dropsWaiting, audit);
    }
}
