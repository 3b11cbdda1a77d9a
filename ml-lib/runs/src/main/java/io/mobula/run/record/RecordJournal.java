package io.mobula.run.record;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A journal of {@link StoredRecord}s: the one way in which the libraries read and update them.
 *
 * <p>It is no {@link Journal} itself, so nothing can use it in place of one. A change that depends on what was read goes
 * through {@link #update} or a {@link Header}. A version is needed only to wait for a change, or as a fencing token.
 *
 *
 * <p>Thread safety: any thread. Methods block.
 */
public final class RecordJournal {
    private final Journal bytes;

    /** False for a journal that no other process reads. */
    private final boolean isShared;

    private RecordJournal(Journal bytes, boolean isShared) {
        this.bytes = bytes;
        this.isShared = isShared;
    }

    /** The journal of the storage's project. */
    public static RecordJournal of(RunStorage storage) {
        return new RecordJournal(storage.journal(), true);
    }

    /** The streams of all projects. */
    public static RecordJournal ofAllProjects(RunStorage storage) {
        return new RecordJournal(storage.wholeJournal(), true);
    }

    /** A journal that no other process reads, such as that of a dry run. */
    public static RecordJournal ofPrivate(Journal journal) {
        return new RecordJournal(journal, false);
    }

    @CanIgnoreReturnValue
    public static Transaction setHeader(Transaction change, String stream, Object record) {
        return change.setHeader(stream, RecordCodec.bytes(record));
    }

    @CanIgnoreReturnValue
    public static Transaction append(Transaction change, String stream, Object record) {
        return change.append(stream, RecordCodec.bytes(record));
    }

    /** Lets the transaction commit only if the stream has not changed since it was read. */
    @CanIgnoreReturnValue
    public static Transaction expectUnchanged(Transaction change, Journal.Stream read) {
        return change.expect(read.name(), read.version());
    }

    /** Lets the transaction commit only if the stream does not change from now on. */
    @CanIgnoreReturnValue
    public Transaction expectUnchanged(Transaction change, String stream) {
        return change.expect(stream, version(stream));
    }

    /** Throws if the token may not write this stream, or if the journal is full. Changes nothing. */
    public void checkWritable(String stream) {
        commit(new Transaction().expect(stream, Long.MAX_VALUE).setHeader(stream, new byte[0]));
    }

    public <T> Header<T> header(String stream, Class<T> type) {
        Optional<Journal.Stream> found = bytes.find(stream);
        return found.isPresent() ? Header.of(found.get(), type) : Header.absent(stream);
    }

    /** The headers of all streams whose names begin with the prefix, in the order of their names. */
    public <T> List<Header<T>> headers(String prefix, Class<T> type) {
        var headers = new ArrayList<Header<T>>();
        bytes.forEach(prefix, stream -> headers.add(Header.of(stream, type)));
        return headers;
    }

    /** The version of a stream; {@link Journal#ABSENT} if it does not exist. */
    public long version(String stream) {
        Optional<Journal.Stream> found = bytes.find(stream);
        return found.isPresent() ? found.get().version() : Journal.ABSENT;
    }

    /** The record at this index; empty if the stream is shorter. */
    public <T> Optional<T> record(String stream, long index, Class<T> type) {
        List<byte[]> page = bytes.read(stream, index);
        return page.isEmpty() ? Optional.empty() : Optional.of(RecordCodec.read(page.getFirst(), type));
    }

    /** The records that one request returns, from this index on. Each is decoded when it is taken from the list. */
    public <T> List<T> page(String stream, long from, Class<T> type) {
        List<byte[]> page = bytes.read(stream, from);
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                return RecordCodec.read(page.get(index), type);
            }

            @Override
            public int size() {
                return page.size();
            }
        };
    }

    /** The records from this index on. */
    public <T> List<T> records(String stream, long from, Class<T> type) {
        var records = new ArrayList<T>();
        read(stream, from, type, records::add);
        return records;
    }

    /** Reads the records from this index on, and returns the index of the next one. */
    @CanIgnoreReturnValue
    public <T> long read(String stream, long from, Class<T> type, Consumer<? super T> each) {
        return readBytes(stream, from, record -> each.accept(RecordCodec.read(record, type)));
    }

    /** Like {@link #read(String, long, Class, Consumer)}, for callers that only copy or search records. */
    @CanIgnoreReturnValue
    public long readBytes(String stream, long from, Consumer<byte[]> each) {
        for (long next = from; ; ) {
            List<byte[]> page = bytes.read(stream, next);
            long pageBytes = 0;
            for (byte[] record : page) {
                pageBytes += record.length;
                each.accept(record);
            }
            next += page.size();
            if (page.size() < Journal.PAGE_ITEMS && pageBytes < Journal.PAGE_BYTES) return next;
        }
    }

    /**
     * Changes the header of one stream. The function is called again if another process has been faster. If it returns
     * nothing, the stream is deleted; if it returns an equal value, nothing is written.
     *
     * @return the header's value afterwards
     */
    @CanIgnoreReturnValue
    public <T> Optional<T> update(String stream, Class<T> type, UnaryOperator<Optional<T>> how) {
        return transact(change -> {
            Header<T> header = header(stream, type);
            Optional<T> next = how.apply(header.value());
            if (next.equals(header.value())) return next;
            if (next.isPresent()) header.replace(change, next.get());
            else header.delete(change);
            return next;
        });
    }

    /**
     * Lets the function read and fill a transaction, and commits that. If a stream that it expects has changed meanwhile,
     * the function is called again with a new transaction. An empty transaction is not written.
     *
     * @return the function's last result
     */
    @CanIgnoreReturnValue
    public <R> R transact(Function<Transaction, R> readAndChange) {
        while (true) {
            var change = new Transaction();
            R result = readAndChange.apply(change);
            if (change.parts().isEmpty() || commit(change).isPresent()) return result;
        }
    }

    /** Writes a transaction and waits for the answer of {@link #write}. */
    @CanIgnoreReturnValue
    public OptionalLong commit(Transaction change) {
        try {
            return write(change).join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }

    /** Like {@link Journal#write}. */
    public CompletableFuture<OptionalLong> write(Transaction change) {
        if (isShared) DryStart.refuseChange();
        return bytes.write(change);
    }

    /** The same journal with the cheaper reads of {@link Journal#monotonic}. */
    public RecordJournal monotonic() {
        return new RecordJournal(bytes.monotonic(), isShared);
    }

    public Optional<Journal.Stream> find(String name) {
        return bytes.find(name);
    }

    public List<Journal.Stream> list(String prefix, String after) {
        return bytes.list(prefix, after);
    }

    public List<Journal.Stream> listAll(String prefix) {
        return bytes.listAll(prefix);
    }

    public void forEach(String prefix, Consumer<Journal.Stream> action) {
        bytes.forEach(prefix, action);
    }

    public Journal.Changes changes(String prefix, String after, long transaction) {
        return bytes.changes(prefix, after, transaction);
    }

    /** Like {@link #page}, for callers that only copy, measure or search records. */
    public List<byte[]> pageOfBytes(String name, long from) {
        return bytes.read(name, from);
    }

    public CompletableFuture<Void> changed(String name, long version) {
        return bytes.changed(name, version);
    }

    public CompletableFuture<Void> changedIn(String folder, long transaction) {
        return bytes.changedIn(folder, transaction);
    }
}
