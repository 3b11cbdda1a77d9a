package io.mobula.run.log;

import io.mobula.api.spi.Journal;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The streams with one prefix that have changed between two transactions.
 *
 * @param changed in the order of their changes
 * @param streams the number of all streams with the prefix
 * @param upTo the transaction from which the next search continues
 */
public record StreamChanges(List<Journal.Stream> changed, int streams, long upTo) {
    /** Cost: linear in the number of changes if they fit into one page, and otherwise in the streams with the prefix. */
    public static StreamChanges since(RecordJournal journal, String prefix, long transaction) {
        Journal.Changes page = journal.changes(prefix, "", transaction);
        // Later pages may show newer changes. Those are left for the next search, so that none before them is skipped.
        long upTo = Math.max(transaction, page.lastTransaction());
        var changed = new ArrayList<>(page.changed());
        int streams = page.streams();
        while (page.last().isPresent()) {
            page = journal.changes(prefix, page.last().get(), transaction);
            changed.addAll(page.changed());
            streams += page.streams();
        }
        changed.removeIf(stream -> stream.version() > upTo);
        changed.sort(Comparator.comparingLong(Journal.Stream::version));
        return new StreamChanges(changed, streams, upTo);
    }

    /** The number of the journal's newest transaction. */
    static long lastTransaction(RecordJournal journal) {
        return journal.changes(Streams.SETTING.of("never"), "", Long.MAX_VALUE).lastTransaction();
    }
}
