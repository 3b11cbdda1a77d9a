package io.mobula.workflow.file.cli;

import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.Claim;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.file.folder.Manifest;
import io.mobula.workflow.file.loaded.LoadedFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides which inner workflows are applied. One that its source has registered stays up to date, because others may start it. */
record InnerWorkflows(List<SourceFolder> folders, Sessions sessions) {
    /** Adds the registered ones to the workflows of their folders, and returns a line for each of the others. */
    List<String> keepRegistered() {
        var skipped = new ArrayList<String>();
        for (SourceFolder folder : folders) {
            if (folder.innerWorkflows().isEmpty()) continue;
            Manifest manifest = folder.manifest();
            ProjectName project = sessions.resolve(manifest.project());
            boolean isReadable = folder.needsProject() || sessions.projects().contains(project);
            Set<String> taken = names(folder);
            for (SourceFolder.InnerEntry inner : folder.innerWorkflows()) {
                LoadedFile file = inner.workflow().file();
                if (isReadable && !taken.contains(file.name()) && isRegistered(file, folder.source(), project))
                    folder.workflows().add(inner.workflow());
                else skipped.add("Skipped " + file.path() + ": it is a part of " + inner.outer() + ".");
            }
        }
        return skipped;
    }

    /** The names of the workflows that the project of this folder gets. */
    private Set<String> names(SourceFolder folder) {
        return folders.stream()
                .filter(other ->
                        other.manifest().project().equals(folder.manifest().project()))
                .flatMap(other -> other.workflows().stream())
                .map(entry -> entry.file().name())
                .collect(Collectors.toSet());
    }

    private boolean isRegistered(LoadedFile file, String source, ProjectName project) {
        return Claim.find(RecordJournal.of(RunStorage.of(sessions.view(project))), Claim.Kind.WORKFLOW, file.name())
                .value()
                .filter(claim -> claim.file().isPresent()
                        && Origin.of(source, file.path()).owns(claim))
                .isPresent();
    }
}
