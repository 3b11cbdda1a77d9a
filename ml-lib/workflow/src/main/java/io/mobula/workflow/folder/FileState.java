package io.mobula.workflow.folder;

import io.mobula.run.asset.StoredFileState;
import io.mobula.run.asset.VersionReport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A {@link StoredFileState} as the steps of a run pass it on. Their saved results name this class. */
public record FileState(String source, String input, String ledger, String recipe, String glob) {

    public static Optional<FileState> of(VersionReport report) {
        return report.fileState()
                .map(state ->
                        new FileState(state.source(), state.input(), state.ledger(), state.recipe(), state.glob()));
    }

    public VersionReport addTo(VersionReport report) {
        return report.withFileState(new StoredFileState(source, input, ledger, recipe, glob));
    }

    /** The keys of the partitions that have failed. */
    public List<String> failed(StoreKeys store) throws IOException {
        return new FileLedger(Index.read(store, ledger)).failed();
    }
}
