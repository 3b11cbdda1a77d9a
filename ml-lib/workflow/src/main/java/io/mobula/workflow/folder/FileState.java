package io.mobula.workflow.folder;

import io.mobula.run.asset.AssetReport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Says how a version of an asset with partitions by file was made. It lies in the hidden metadata of that version.
 *
 * @param source the asset with the input files
 * @param input the id of the snapshot of that asset
 * @param ledger the id of the {@link FileLedger}, in the store of the version
 * @param recipe the digest of the code, the settings and the other inputs that decide the outputs
 */
public record FileState(String source, String input, String ledger, String recipe, String glob) {
    private static final String KEY = "files";

    public static Optional<FileState> of(AssetReport report) {
        return report.hidden(KEY)
                .map(text -> text.split("\t", 5))
                .map(parts -> new FileState(parts[0], parts[1], parts[2], parts[3], parts[4]));
    }

    public AssetReport addTo(AssetReport report) {
        return report.withHidden(KEY, String.join("\t", source, input, ledger, recipe, glob));
    }

    /** The keys of the partitions that have failed. */
    public List<String> failed(StoreKeys store) throws IOException {
        return new FileLedger(Index.read(store, ledger)).failed();
    }
}
