package io.mobula.api.spi;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Durable storage for runs: named streams of records, changed by atomic transactions. The journal does not interpret
 * names or bytes.
 *
 * <p>Each committed transaction gets a number that is higher than all before it. The version of a stream is the number
 * of the last transaction that changed it, so a version never comes back, not even after a deletion.
 *
 * <p>Delivery: a transaction takes effect at most once. A read sees every transaction that was answered before the read
 * began, in any process. While the journal has no leader, calls wait.
 *
 * <p>Thread safety: any thread. Dependent stages of the futures must not block.
 */
public interface Journal {
    /** The version of a stream that does not exist. */
    long ABSENT = 0;

    /** A page with fewer streams or records than this, and fewer than {@link #PAGE_BYTES}, is the last one. */
    int PAGE_ITEMS = 2_000;

    /** The size from which a page may end: that of its records, or of its streams' names and headers. */
    int PAGE_BYTES = 1 << 20;

    /**
     * The state of a stream.
     *
     * @param header a small value that transactions replace; empty if it was never set
     * @param records the number of records
     * @param sizeBytes the size of the records and of the files that the stream keeps
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    record Stream(String name, long version, byte[] header, long records, long sizeBytes) {}

    /**
     * The streams of a range of names that have changed.
     *
     * @param streams the number of all streams in the range, by which a caller notices deletions
     * @param last the name at which the range ends; empty if it reaches to the end of the prefix
     * @param lastTransaction the number of the newest transaction that the answer reflects
     */
    record Changes(List<Stream> changed, int streams, Optional<String> last, long lastTransaction) {}

    /**
     * Commits the transaction if all of its expected versions are current. Transactions that are written at the same
     * time share one forced write.
     *
     * <p>Failure: {@code ObjectStoreFullException} if the disk is nearly full; nothing has changed then, and
     * transactions that only delete are still accepted. After any other failure the outcome is unknown.
     *
     * @return the number of the transaction, once it is on disk; empty if a version differed and nothing has changed
     */
    CompletableFuture<OptionalLong> write(Transaction transaction);

    Optional<Stream> find(String name);

    /**
     * One page of the streams whose names begin with the prefix and sort after {@code after}, in the order of their
     * names. Empty after the last page.
     */
    List<Stream> list(String prefix, String after);

    /**
     * Like {@link #list}, but returns only the streams that a transaction after the given one has changed. One call
     * covers a larger range of names than a page does.
     */
    Changes changes(String prefix, String after, long transaction);

    /** One page of a stream's records, beginning at this index. Empty if there are no more. */
    List<byte[]> read(String name, long from);

    /**
     * Completes when the stream has another version than this one. It also completes after some seconds without a
     * change, so the caller must look again.
     */
    CompletableFuture<Void> changed(String name, long version);

    /**
     * Completes when a transaction after the given one has changed or deleted a stream in the folder. Like
     * {@link #changed}, it also completes without a change.
     *
     * @param folder the beginning of names, up to and with their first slash
     */
    default CompletableFuture<Void> changedIn(String folder, long transaction) {
        return changed(folder, ABSENT); // for the journal of a dry run, which nobody else changes
    }

    /**
     * The same journal with cheaper reads. They see every transaction that this process has written, read or been woken
     * by, but may miss the newest ones of other processes. Use it where a later write expects the versions that were
     * read.
     */
    default Journal monotonic() {
        return this;
    }

    /** Passes each stream whose name begins with the prefix to the action, in the order of their names. */
    default void forEach(String prefix, Consumer<Stream> action) {
        for (String after = ""; ; ) {
            List<Stream> page = list(prefix, after);
            long bytes = 0;
            for (Stream stream : page) {
                bytes += stream.name.length() + stream.header.length;
                action.accept(stream);
            }
            if (page.size() < PAGE_ITEMS && bytes < PAGE_BYTES) return;
            after = page.getLast().name();
        }
    }

    /** All streams whose names begin with the prefix, in the order of their names. */
    default List<Stream> listAll(String prefix) {
        var all = new ArrayList<Stream>();
        forEach(prefix, all::add);
        return all;
    }
}
