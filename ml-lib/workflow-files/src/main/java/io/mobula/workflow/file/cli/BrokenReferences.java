package io.mobula.workflow.file.cli;

import io.mobula.api.spi.SimilarWord;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.file.loaded.AttachedTrigger;
import io.mobula.workflow.file.loaded.Attachment;
import io.mobula.workflow.file.loaded.Reference;
import io.mobula.yaml.Mistake;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the workflows and triggers that files name, and that the project lacks after an apply. They may come later, so it only warns. */
final class BrokenReferences {
    private final Set<String> workflows;
    private final Set<String> triggers;
    private final List<Reference> broken;

    /** @param removals by the names of the pruned workflows */
    BrokenReferences(
            ProjectState state,
            RecordJournal journal,
            Collection<WorkflowChange> changes,
            Map<String, AttachmentChanges> removals) {
        workflows = new TreeSet<>(state.workflows().keySet());
        workflows.removeAll(removals.keySet());
        changes.forEach(change -> workflows.add(change.name()));
        List<AttachmentChanges> attached = Stream.concat(
                        removals.values().stream(), changes.stream().map(WorkflowChange::attached))
                .toList();
        triggers = triggerNames(state.attachments().values());
        attached.forEach(one -> triggers.removeAll(triggerNames(one.toRemove())));
        attached.forEach(one -> triggers.addAll(triggerNames(one.toSet())));
        broken = changes.stream()
                .flatMap(change -> change.file().references().stream())
                .filter(one -> !known(one).contains(one.name()))
                .filter(one -> removals.containsKey(one.name())
                        || state.removed().containsKey(one.name())
                        || !isRunByProgram(one, journal))
                .toList();
    }

    private static Set<String> triggerNames(Collection<Attachment> all) {
        return all.stream()
                .filter(AttachedTrigger.class::isInstance)
                .map(Attachment::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Set<String> known(Reference one) {
        return one.kind() == Reference.Kind.TRIGGER ? triggers : workflows;
    }

    private static boolean isRunByProgram(Reference one, RecordJournal journal) {
        return one.kind() == Reference.Kind.WATCHED_WORKFLOW
                && journal.find(Streams.NUMBER.of(one.name())).isPresent();
    }

    List<String> warnings() {
        return broken.stream().map(this::warning).distinct().toList();
    }

    /** The triggers of the files that have a warning. */
    Set<String> watchers() {
        return broken.stream().flatMap(one -> one.trigger().stream()).collect(Collectors.toSet());
    }

    private String warning(Reference one) {
        String kind = one.kind() == Reference.Kind.TRIGGER ? "trigger" : "workflow";
        String advice = similar(one)
                .map(name -> "Did you mean " + Mistake.quote(name) + "?")
                .orElse("Correct the name, or apply its file");
        return new Mistake(
                        one.place(),
                        "after this apply, the project has no %s %s. %s"
                                .formatted(kind, Mistake.quote(one.name()), advice))
                .asWarning();
    }

    /** The name of a file's trigger begins with that of its workflow. */
    private Optional<String> similar(Reference one) {
        return known(one).stream()
                .filter(name -> name.endsWith("." + one.name()))
                .findFirst()
                .or(() -> SimilarWord.to(one.name(), known(one)));
    }
}
