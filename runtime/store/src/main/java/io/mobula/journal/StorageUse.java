package io.mobula.journal;

import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.SavedValue;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/**
 * The bytes that count toward the projects' quotas and shares of storage (ADR 96). A file counts once for each project.
 *
 * @param actorFiles the values and code that the living detached actors of each project keep
 * @param spilledBytes the objects that the executors of each project have moved to disk
 */
record StorageUse(
        SegmentStore store, Map<ProjectName, Set<SavedValue.File>> actorFiles, Map<ProjectName, Long> spilledBytes) {
    long of(ProjectName project) {
        return store.storedBytes(project) + ofActors(project) + ofObjects(project);
    }

    /** Leaves out the files that the journal keeps too. */
    long ofActors(ProjectName project) {
        return filesOfActors(project).stream()
                .filter(file -> !store.keeps(project, file))
                .mapToLong(SavedValue.File::sizeBytes)
                .sum();
    }

    long ofObjects(ProjectName project) {
        return spilledBytes.getOrDefault(project, 0L);
    }

    long total() {
        return store.storedBytes()
                + actorFiles.keySet().stream().mapToLong(this::ofActors).sum()
                + spilledBytes.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The size of those files that the project does not keep yet. */
    long newBytes(ProjectName project, Collection<SavedValue.File> files) {
        return files.stream()
                .filter(file -> !filesOfActors(project).contains(file) && !store.keeps(project, file))
                .mapToLong(SavedValue.File::sizeBytes)
                .sum();
    }

    private Set<SavedValue.File> filesOfActors(ProjectName project) {
        return actorFiles.getOrDefault(project, Set.of());
    }
}
