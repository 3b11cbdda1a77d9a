package io.mobula.workflow.file.cli;

import io.mobula.trigger.log.TriggerInputs;
import io.mobula.workflow.WorkflowVersions;
import io.mobula.workflow.file.loaded.AttachedTrigger;
import io.mobula.workflow.file.loaded.Attachment;
import io.mobula.workflow.file.loaded.LoadedFile;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The lines of a plan about the assets that a file would make stale. */
final class StaleAssets {
    private StaleAssets() {}

    static List<String> lines(LoadedFile file, ProjectState state, WorkflowVersions versions) {
        return versions.staleAfter(
                file.workflow(), scheduledInputs(file, state.attachments().values()));
    }

    /** The inputs of the workflow's schedules after the file is applied. Empty if they stay as they are. */
    static Optional<List<String>> scheduledInputs(LoadedFile file, Collection<? extends Attachment> stored) {
        List<Attachment> present = List.copyOf(stored.stream()
                .filter(one -> one.workflow().equals(file.name()))
                .toList());
        List<String> after = inputs(
                Stream.concat(file.attachments().stream(), present.stream().filter(one -> !one.isOfFile())));
        return Optional.of(after).filter(inputs -> !inputs.equals(inputs(present.stream())));
    }

    private static List<String> inputs(Stream<Attachment> attachments) {
        return TriggerInputs.of(attachments.flatMap(one -> one instanceof AttachedTrigger attached
                ? Stream.of(new TriggerInputs.Given(attached.trigger().kind(), attached.inputJson()))
                : Stream.empty()));
    }
}
