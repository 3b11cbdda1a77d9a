package io.mobula.workflow.file.cli;

import io.mobula.api.spi.ProjectName;
import io.mobula.run.log.Claim;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.file.folder.Manifest;
import io.mobula.workflow.file.folder.Places;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the definitions that were applied from a folder, and that no prune of it reaches any more: their manifest was deleted
 * with its subfolder, or now names another project. They are only reported, because no file says that they are unwanted.
 *
 * @param folders the sources that the request applies to each project
 */
record Orphans(FolderRequest request, Map<ProjectName, List<SourceFolder>> folders, List<ProjectUpdate> updates) {
    /** @param journal that of the project */
    Optional<String> warning(ProjectName project, RecordJournal journal) {
        String place = Places.of(request.folder());
        String prefix = place + "/";
        var titles = new ArrayList<String>();
        for (Claim.Kind kind : Claim.Kind.values())
            Claim.all(journal.monotonic(), kind).forEach((name, claim) -> {
                String title = kind.word() + " " + name;

                if (isPlanned(project, title, claim) || (place.startsWith(Places.UPLOAD) && !isOfSource(claim))) return;
                claim.file()
                        .filter(file -> file.startsWith(prefix))
                        .map(file -> request.folder().resolve(file.substring(prefix.length())))
                        .filter(file -> hasLeft(file, project))
                        .ifPresent(_ -> titles.add(title));
            });
        if (titles.isEmpty()) return Optional.empty();
        return Optional.of(
                "Project %1$s: the files of these are gone or now belong to another project, and this command does not remove them, even with --prune: %2$s. Use `mobula triggers remove`, `runs unregister` and `serve remove` with --project %1$s."
                        .formatted(project, String.join(", ", titles)));
    }

    /** Whether the project's plan has the definition, or treats it as a leftover of its source. */
    private boolean isPlanned(ProjectName project, String title, Claim claim) {
        return updates.stream()
                        .anyMatch(one ->
                                one.project().equals(project) && one.plan().defines(title))
                || folders.getOrDefault(project, List.of()).stream()
                        .anyMatch(folder -> folder.source().equals(claim.source()));
    }

    /** All uploads have the same places, so only the source tells that a claim came from this one. */
    private boolean isOfSource(Claim claim) {
        return folders.values().stream()
                .flatMap(List::stream)
                .anyMatch(folder -> folder.source().equals(claim.source()));
    }

    private static boolean hasLeft(Path file, ProjectName project) {
        return !Files.exists(file)
                || Manifest.covering(file.resolveSibling(""))
                        .project()
                        .filter(named -> !named.equals(project))
                        .isPresent();
    }
}
