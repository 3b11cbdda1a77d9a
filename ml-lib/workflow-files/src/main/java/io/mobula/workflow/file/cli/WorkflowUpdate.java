package io.mobula.workflow.file.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.notification.Notifications;
import io.mobula.run.VersionStore;
import io.mobula.run.log.Claim;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.BackfillStatus;
import io.mobula.trigger.Backfills;
import io.mobula.trigger.TriggerStatus;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.file.loaded.AttachedTrigger;
import io.mobula.workflow.file.loaded.Attachment;
import io.mobula.workflow.file.loaded.LoadedFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Plans and makes the changes to the workflows of one project. */
final class WorkflowUpdate {
    /** Transactions that are under way together share their forced writes. */
    private static final int MAX_CONCURRENT = 32;

    /** A workflow as it will be after the apply. */
    private record Declarer(Optional<String> source, Declarations declared, boolean isInFolder) {}

    private final Plan plan;
    private final Mobula mobula;
    private final ProjectState state;
    private final Map<String, WorkflowChange> changes = new TreeMap<>();
    private final Map<String, Supplier<Mobula>> jobs = new TreeMap<>();
    private final Map<String, AttachmentChanges> removals = new TreeMap<>();

    WorkflowUpdate(Plan plan, Mobula mobula) {
        this.plan = plan;
        this.mobula = mobula;
        this.state = ProjectState.read(mobula);
    }

    Claims claims() {
        return state.claims();
    }

    /** All claims, and the last one of each unregistered workflow whose file has left triggers or notifications. */
    SortedMap<String, Claim> owners() {
        SortedMap<String, Claim> all = claims().all();
        for (Attachment one : state.attachments().values()) {
            Claim last = state.removed().get(one.workflow());
            if (last != null && one.isOfFile()) all.put(one.workflow(), last);
        }
        return all;
    }

    /**
     * @param session has the class path of the file
     * @param job gives such a session that can also start work in the project
     */
    void add(SourceFolder folder, LoadedFile file, Mobula session, Supplier<Mobula> job) {
        String title = "workflow " + file.name();
        plan.define(title, file.path());
        file.attachments().forEach(one -> plan.define(AttachmentChanges.title(one), file.path()));
        file.warnings().forEach(plan::warn);
        plan.attempt(
                        file.path(),
                        () -> new WorkflowChange(file, Origin.of(folder.source(), file.path()), session, state))
                .ifPresent(change -> {
                    changes.put(file.name(), change);
                    jobs.put(file.name(), job);
                    change.refusal().ifPresent(plan::refuseUnlessTakenOver);
                    change.forgottenEnvironment().ifPresent(plan::refuse);
                    change.foreignAttachments().forEach(old -> plan.refuseUnlessTakenOver(change.refusal(old)));
                    change.attached().losses().forEach(plan::refuseUnlessDropped);
                    change.missingSecrets().forEach(plan::warn);
                    plan.add(
                            folder,
                            new Plan.Item(Plan.Effect.of(change.isNew(), change.lines()), title, change.lines()));
                });
    }

    /** Plans the removal, and returns its lines. */
    List<String> remove(String name) {
        var kept = new TreeMap<>(state.attachments());
        kept.keySet().removeIf(plan::defines);
        var attached = AttachmentChanges.of(name, List.of(), kept, mobula);
        removals.put(name, attached);
        attached.losses().forEach(plan::refuseUnlessDropped);
        var lines = new ArrayList<>(Declarations.NONE.changesFrom(state.declarations(name)));
        lines.addAll(attached.lines());
        for (BackfillStatus backfill : state.backfillsOf(name)) {
            lines.add("- " + backfill.id() + " is cancelled: " + backfill.items());
            plan.refuseUnlessDropped(
                    "Removing the workflow %s would drop the rest of %s. Wait for its end, or add --drop-waiting to cancel it"
                            .formatted(name, backfill.id()));
        }
        return lines;
    }

    /** Call it after all additions and removals. */
    BrokenReferences brokenReferences() {
        return new BrokenReferences(state, RecordJournal.of(RunStorage.of(mobula)), changes.values(), removals);
    }

    /**
     * In a renamed workflow, a trigger {@code once} would repeat its run. Call it after all additions.
     *
     * @param hasAllFiles if false, the file of another workflow may only lie elsewhere, so only the same file counts
     */
    void checkRenamedTriggers(boolean hasAllFiles) {
        for (WorkflowChange change : changes.values())
            for (Attachment one : change.attached().toSet())
                if (one instanceof AttachedTrigger added
                        && added.isPast()
                        && !added.trigger().startsPaused()
                        && !change.attached().renames().containsKey(added.name())
                        && !state.attachments().containsKey(AttachmentChanges.title(added)))
                    firedPredecessor(
                                    added,
                                    claim ->
                                            claim.source().equals(change.claim().source())
                                                    && (hasAllFiles
                                                            || claim.file()
                                                                    .equals(change.claim()
                                                                            .file())))
                            .ifPresent(old -> plan.refuse(
                                    "%s: the trigger %s has the past time of %3$s, so it would repeat the run of that trigger. Delete it from the file. To run it again, first use `mobula triggers remove %3$s`"
                                            .formatted(change.file().path(), added.name(), old.name())));
    }

    /** A trigger of the source with the same time, which no file has any more. */
    private Optional<Attachment> firedPredecessor(AttachedTrigger added, Predicate<Claim> isOfSource) {
        return state.attachments().values().stream()
                .filter(old -> old instanceof AttachedTrigger trigger && trigger.hasEventsOf(added) && old.isOfFile())
                .filter(old -> !plan.defines(AttachmentChanges.title(old)))
                .filter(old -> claims().find(old.workflow()).filter(isOfSource).isPresent())
                .filter(old -> hasFiredOrIsDue(Triggers.on(mobula).status(old.name())))
                .findFirst();
    }

    private static boolean hasFiredOrIsDue(TriggerStatus past) {
        return !past.paused() || !past.history().isEmpty();
    }

    /** An asset has one source, and a pool has one size. Call it after all additions and removals. */
    void checkSharedNames() {
        var all = new TreeMap<String, Declarer>();
        for (String name : state.workflows().keySet())
            all.put(name, new Declarer(claims().find(name).map(Claim::source), state.declarations(name), false));
        all.keySet().removeAll(removals.keySet());
        changes.forEach((name, change) ->
                all.put(name, new Declarer(Optional.of(change.claim().source()), change.declarations(), true)));
        for (WorkflowChange change : changes.values()) {
            Declarations added = change.newDeclarations();
            Optional<String> source = Optional.of(change.claim().source());
            for (String asset : added.assets())
                find(
                                all,
                                other -> !other.source.equals(source)
                                        && other.declared.assets().contains(asset))
                        .ifPresent(other -> plan.refuseUnlessTakenOver(
                                "%s produces the asset %s, and so does workflow %s of another source. Choose another name or project, or add --take-over"
                                        .formatted(change.file().path(), asset, other.getKey())));
            added.pools()
                    .forEach((pool, size) -> find(
                                    all,
                                    other -> !other.declared
                                            .pools()
                                            .getOrDefault(pool, size)
                                            .equals(size))
                            .ifPresent(other -> {
                                String conflict =
                                        "%s gives the pool %s %s, and workflow %s gives it %s. Give both the same size"
                                                .formatted(
                                                        change.file().path(),
                                                        pool,
                                                        size,
                                                        other.getKey(),
                                                        other.getValue()
                                                                .declared
                                                                .pools()
                                                                .get(pool));
                                if (other.getValue().isInFolder) plan.refuse(conflict);
                                else
                                    plan.refuseUnlessTakenOver(
                                            conflict + ". To change this source first, add --take-over");
                            }));
        }
    }

    private static Optional<Map.Entry<String, Declarer>> find(
            Map<String, Declarer> all, Predicate<Declarer> conflicts) {
        return all.entrySet().stream()
                .filter(one -> conflicts.test(one.getValue()))
                .findFirst();
    }

    /** A claim comes before its workflow, so that the source can finish the work of a killed command. */
    void apply(BiConsumer<String, String> audit) {
        claims().set(changes.values().stream().collect(Collectors.toMap(WorkflowChange::name, WorkflowChange::claim)));
        for (WorkflowChange change : changes.values())
            if (change.refusal().isPresent()) audit.accept("takeOverWorkflow", change.name());
        changes.values().forEach(change -> change.attached().rename(mobula, audit));
        // A failure is returned, because throwing it would interrupt the other writes.
        List<RuntimeException> failures = changes.values().stream()
                .filter(WorkflowChange::changesDefinition)
                .gather(Gatherers.mapConcurrent(MAX_CONCURRENT, change -> tryApply(change, audit)))
                .flatMap(Optional::stream)
                .toList();
        if (!failures.isEmpty()) throw failures.getFirst();
    }

    private Optional<RuntimeException> tryApply(WorkflowChange change, BiConsumer<String, String> audit) {
        try {
            change.apply(Objects.requireNonNull(jobs.get(change.name())), plan.dropsWaiting(), audit);
            return Optional.empty();
        } catch (RuntimeException failure) {
            return Optional.of(new IllegalStateException(change.file().path() + ": " + failure.getMessage(), failure));
        }
    }

    /** The claim goes last, so that another prune finds what a killed one has left. */
    void prune(BiConsumer<String, String> audit) {
        removals.forEach((name, attached) -> {
            claims().check(name);
            for (BackfillStatus backfill : state.backfillsOf(name)) {
                Backfills.on(mobula).cancel(backfill.id());
                audit.accept("cancelBackfill", backfill.id());
            }
            attached.apply(mobula, plan.dropsWaiting(), audit);
            VersionStore.keepClaim(
                    RecordJournal.of(RunStorage.of(mobula)),
                    name,
                    claims().find(name)
                            .or(() -> Optional.ofNullable(state.removed().get(name))));
            var change = new Transaction();
            VersionStore.retire(change, name);
            claims().release(name, change);
            audit.accept("unregisterWorkflow", name);
        });
    }

    /** Comes after all files, because a trigger may watch one from a later file. Leaves out those that the plan has warned of. */
    List<String> triggerProblems() {
        Set<String> workflows = Stream.concat(changes.keySet().stream(), removals.keySet().stream())
                .collect(Collectors.toSet());
        Set<String> reported = brokenReferences().watchers();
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
}
