package io.mobula.workflow.folder;

import io.mobula.api.spi.Transaction;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.ArtifactStore.StoredKey;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Tells a journal from its copies, which have the same id. A writer replaces the journal's mark in the store by one with a
 * random name. The journal has each name for at least as long as the store, so an unknown mark is that of a copy.
 */
record WriteMarks(StoreKeys store, RecordJournal journal, String journalId) {
    /** A burst of writes shares one mark. */
    private static final Duration MIN_AGE = Duration.ofSeconds(10);

    void advance() throws IOException {
        List<StoredKey> own;
        try {
            own = store.list(key("")).stream().filter(this::isKnown).toList();
        } catch (IOException cannotList) {
            return; // a store need not support prunes
        }
        Instant now = Instant.now();
        if (own.stream()
                .anyMatch(mark -> Duration.between(mark.written(), now).abs().compareTo(MIN_AGE) < 0)) return;
        String name = UUID.randomUUID().toString().replace("-", "");
        journal.commit(RecordJournal.setHeader(new Transaction(), stream(name), new StoreUsers.JournalId(journalId)));
        store.put(key(name), new byte[0]);
        for (StoredKey mark : own) if (tryDelete(mark)) journal.commit(new Transaction().delete(stream(name(mark))));
    }

    private boolean tryDelete(StoredKey mark) {
        try {
            return store.deleteIfOlder(mark.key(), Instant.MAX);
        } catch (IOException mayOnlyAdd) {
            return false;
        }
    }

    /** The names of the marks that copies of the journal have left. */
    Set<String> ofCopies() throws IOException {
        var names = new TreeSet<String>();
        // A writer may have replaced a mark since the listing.
        for (StoredKey mark : store.list(key("")))
            if (!isKnown(mark) && store.size(mark.key()).isPresent()) names.add(name(mark));
        return names;
    }

    void remove(String name) throws IOException {
        var _ = store.deleteIfOlder(key(name), Instant.MAX);
    }

    void removeAll() throws IOException {
        for (StoredKey mark : store.list(key(""))) remove(name(mark));
    }

    private boolean isKnown(StoredKey mark) {
        return journal.find(stream(name(mark))).isPresent();
    }

    private String name(StoredKey mark) {
        return mark.key().substring(key("").length());
    }

    private String key(String name) {
        return "folders/writes/" + journalId + "/" + name;
    }

    private static String stream(String name) {
        return Streams.SETTING.of("store-mark-" + name);
    }
}
