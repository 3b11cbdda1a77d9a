package io.mobula.workflow;

import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.StoredVersion;
import io.mobula.workflow.folder.FileSources;
import io.mobula.workflow.folder.FileState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One version of a folder in a chain of steps for each file, and the versions before it in that chain. */
record FileAncestors(String asset, String version, Optional<Earlier> earlier) {
    record Earlier(FileSources sources, FileAncestors input) {}

    /** The chain ends at a version whose record is no longer kept. */
    static FileAncestors of(StoredVersion made, AssetStore assets, ArtifactStore store) throws IOException {
        FileState state = FileState.of(made.report()).orElse(null);
        if (state == null) return new FileAncestors(made.asset(), made.version(), Optional.empty());
        // Other inputs may have given the same files later.
        Optional<StoredVersion> read = assets.versions(state.source()).stream()
                .filter(input -> input.version().equals(state.input()))
                .filter(input -> input.recordedMillis() < made.recordedMillis())
                .findFirst();
        FileAncestors input = read.isPresent()
                ? of(read.get(), assets, store)
                : new FileAncestors(state.source(), state.input(), Optional.empty());
        return new FileAncestors(
                made.asset(), made.version(), Optional.of(new Earlier(new FileSources(store.keys(), state), input)));
    }

    FileLineage lineage(FolderFile file) throws IOException {
        var inputs = new ArrayList<FileLineage>();
        if (earlier.isPresent())
            for (FolderFile source : earlier.get().sources().of(file.path()))
                inputs.add(earlier.get().input().lineage(source));
        return new FileLineage(asset, version, file, List.copyOf(inputs));
    }
}
