package io.mobula.trigger.exec;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.log.RunStore;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.files.ListedFile;
import io.mobula.trigger.log.StoredTrigger;
import io.mobula.trigger.log.TriggerStore;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The fingerprints of the files that a trigger has handled. They are read again when the journal has other ones. */
final class KnownFiles {
    /** Missing files are forgotten only beyond this number, because their disk may be away for a while. */
    private static final int MOST_FINGERPRINTS = 2 * ListedFile.MOST;

    private final RunStore store;
    private final String stream;
    private final Set<Long> fingerprints = new HashSet<>();
    private long version = Journal.ABSENT;
    private long recordsRead;
    /** The header of the stream, which changes when its records are replaced. */
    private byte[] edition = {};

    KnownFiles(RecordJournal journal, String trigger) {
        this.store = new RunStore(journal);
        this.stream = TriggerStore.knownFiles(trigger);
    }

    void refresh() {
        Optional<Journal.Stream> stored = store.journal().find(stream);
        long current = stored.map(Journal.Stream::version).orElse(Journal.ABSENT);
        if (current == version) return;
        byte[] header = stored.map(Journal.Stream::header).orElseGet(() -> new byte[0]);
        if (!Arrays.equals(header, edition)) {
            fingerprints.clear();
            recordsRead = 0;
        }
        edition = header;
        recordsRead = store.read(
                stream,
                recordsRead,
                record -> fingerprints.addAll(new RecordReader(record).list(RecordReader::number)));
        version = current;
    }

    boolean contains(long fingerprint) {
        return fingerprints.contains(fingerprint);
    }

    /**
     * A transaction that adds fingerprints. Now and then it also forgets those of deleted and overwritten files.
     *
     * @param existing the fingerprints of all files that exist
     */
    Transaction add(StoredTrigger trigger, Collection<Long> added, Set<Long> existing) {
        if (fingerprints.size() <= MOST_FINGERPRINTS) return new Transaction().append(stream, bytes(added));
        return replace(
                trigger,
                Stream.concat(existing.stream().filter(this::contains), added.stream())
                        .toList());
    }

    Transaction replace(StoredTrigger trigger, Collection<Long> all) {
        return new Transaction()
                .delete(stream)
                .setHeader(stream, new RecordWriter().number(trigger.version()).toBytes())
                .append(stream, bytes(all));
    }

    private static byte[] bytes(Collection<Long> fingerprints) {
        return new RecordWriter().list(fingerprints, RecordWriter::number).toBytes();
    }
}
