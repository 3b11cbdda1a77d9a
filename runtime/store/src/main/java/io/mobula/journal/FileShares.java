package io.mobula.journal;

import io.mobula.api.spi.SavedValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The share of the kept files that each node must store (JRN-10). The first question builds the table, and later ones
 * apply the changes of the journal since then. Commits do not wait for either.
 *
 * <p>Thread safety: any thread.
 */
final class FileShares {
    private record Table(SegmentStore store, FileKeepers keepers) {}

    private final Supplier<FileKeepers> emptyTables;
    private @Nullable Table table;

    FileShares(Supplier<FileKeepers> emptyTables) {
        this.emptyTables = emptyTables;
    }

    /** One page of the node's share; empty if the first page is wanted and the share has this fingerprint. */
    synchronized Optional<List<SavedValue.File>> page(
            SegmentStore store, String node, long fingerprint, SavedValue.File after) {
        FileKeepers keepers = update(store);
        if (after.equals(Protocol.BEFORE_ALL_FILES)
                && StreamIndex.fingerprint(keepers.shareOf(node, "")) == fingerprint) return Optional.empty();
        return Optional.of(keepers.shareOf(node, after.sha256())
                .limit(StreamIndex.PAGE_ITEMS)
                .toList());
    }

    private FileKeepers update(SegmentStore store) {
        // A replica gets another store when it installs a snapshot.
        if (table == null || !table.store().equals(store)) {
            table = new Table(store, emptyTables.get());
            store.trackKeptFiles().forEach(table.keepers()::add);
        }
        FileKeepers keepers = table.keepers();
        store.takeKeptChanges().forEach((file, kept) -> {
            if (kept) keepers.add(file);
            else keepers.remove(file);
        });
        return keepers;
    }
}
