package io.mobula.workflow;

import io.mobula.run.asset.AssetReader;
import io.mobula.run.asset.StoredVersion;
import io.mobula.workflow.AssetStatus.Reason;
import io.mobula.workflow.PartitionStatus.State;
import io.mobula.workflow.folder.FileGlob;
import io.mobula.workflow.folder.FilePlan;
import io.mobula.workflow.folder.FileState;
import io.mobula.workflow.folder.Index;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the states of partitions by file. They have no records of their own, so it compares the snapshots of the input. */
final class FilePartitionStates {
    private FilePartitionStates() {}

    /** Empty unless a step for each file has made the newest version. */
    static Optional<AssetPartitions> of(AssetReader reader, String asset) {
        Optional<FileState> state = reader.current(asset).flatMap(made -> FileState.of(made.report()));
        if (state.isEmpty()) return Optional.empty();
        try {
            AssetStatus whole =
                    new AssetStates(reader, List.of(asset)).status(asset).orElseThrow();
            return Optional.of(new AssetPartitions(
                    asset,
                    "files " + state.get().glob() + " of " + state.get().source(),
                    states(whole, state.get(), reader.current(state.get().source()))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<PartitionStatus> states(AssetStatus whole, FileState state, Optional<StoredVersion> source)
            throws IOException {
        FolderSnapshot output = FolderSnapshot.of(whole.latest()).orElseThrow();
        Index before = Index.read(output.store().keys(), state.input());
        Optional<FolderSnapshot> newest =
                source.isEmpty() ? Optional.empty() : FolderSnapshot.of(AssetVersion.of(source.get()));
        Index now = newest.isPresent() ? newest.get().index() : before;
        var glob = new FileGlob(state.glob());
        SortedSet<String> made = glob.keys(before);
        Set<String> changed = FilePlan.changed(before, now, glob);
        Set<String> failed = Set.copyOf(state.failed(output.store().keys()));

        var inputChanged = new Reason(Reason.Kind.INPUT_CHANGED, state.source());
        var fileFailed = new Reason(Reason.Kind.CHECK_FAILED, FileBodies.CHECK);
        var all = new TreeSet<>(made);
        all.addAll(changed);
        var states = new ArrayList<PartitionStatus>();
        for (String key : all) {
            if (!made.contains(key)) {
                states.add(new PartitionStatus(key, State.MISSING, List.of(), Optional.empty()));
                continue;
            }
            var reasons = new ArrayList<>(whole.reasons());
            if (!changed.contains(key)) reasons.remove(inputChanged);
            reasons.remove(fileFailed);
            if (failed.contains(key)) reasons.addFirst(fileFailed);
            boolean isBlocked = reasons.stream().anyMatch(reason -> reason.kind() == Reason.Kind.CHECK_FAILED);
            State unblocked = reasons.isEmpty() ? State.FRESH : State.STALE;
            states.add(new PartitionStatus(
                    key, isBlocked ? State.BLOCKED : unblocked, List.copyOf(reasons), Optional.of(whole.latest())));
        }
        return List.copyOf(states);
    }
}
