package io.mobula.workflow.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import io.mobula.workflow.ArtifactStore;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** The marks that say which journals name snapshots of a store. A journal leaves its mark before it names one. */
public record StoreUsers(StoreKeys store, RunStorage storage) {
    private static final String FOLDER = "folders/journals/";

    /** The name of a journal in the marks of all stores. */
    @StoredRecord(47)
    record JournalId(@Field(1) String id) {}

    public void addOwn() throws IOException {
        String key = FOLDER + ownId().orElseGet(this::createId);
        if (store.size(key).isPresent()) return;
        String kind = storage.isEmbedded() ? "the embedded programs" : "a cluster";
        if (!storage.project().isDefault()) kind = "project " + storage.project() + " of " + kind;
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        store.put(key, (kind + " of user " + System.getProperty("user.name") + ", since " + now).getBytes(UTF_8));
    }

    /** Like {@link #addOwn}, and also shows the write to the copies of this journal. */
    public void noteWrite() throws IOException {
        addOwn();
        marksOf(ownId().orElseThrow()).advance();
    }

    private WriteMarks marksOf(String id) {
        return new WriteMarks(store, RecordJournal.of(storage), id);
    }

    /** Throws {@code STORE_NOT_PRUNED} unless this journal is the only one that uses the store, besides those given. */
    void checkAlone(Set<String> retired) throws IOException {
        var marked = new TreeSet<String>();
        for (ArtifactStore.StoredKey mark : store.list(FOLDER))
            marked.add(mark.key().substring(FOLDER.length()));
        Optional<String> own = ownId();
        if (own.isPresent()) marked.addAll(marksOf(own.get()).ofCopies());
        Optional<PruneRefusal> refused = PruneRefusal.of(new PruneRefusal.Users(marked, own, retired));
        if (refused.isPresent()) throw refusal(explain(refused.get()));
    }

    private String explain(PruneRefusal refused) throws IOException {
        return switch (refused) {
            case PruneRefusal.UnknownRetired(String id) -> "it has no journal " + id + " to retire. Check the id";
            case PruneRefusal.RetiresItself _ -> "a journal cannot retire itself";
            case PruneRefusal.OtherUser(String id) ->
                "journal %s (%s) uses it, and may need any of its files. Give each project, cluster or Mobula folder its own store. If that journal is gone for good, add --retire %1$s"
                        .formatted(id, describe(id));
            case PruneRefusal.NeverUsed _ ->
                "this cluster or Mobula folder has never recorded a folder in it. Check the address, --project and --local";
        };
    }

    void remove(Set<String> retired) throws IOException {
        if (retired.isEmpty()) return;
        addOwn(); // a restored journal names snapshots before its first write
        WriteMarks own = marksOf(ownId().orElseThrow());
        for (String id : retired) {
            own.remove(id);
            marksOf(id).removeAll();
            var _ = store.deleteIfOlder(FOLDER + id, Instant.MAX);
        }
    }

    private String describe(String id) throws IOException {
        if (store.size(FOLDER + id).isEmpty()) return "a copy of this one, or its original";
        try (InputStream mark = store.get(FOLDER + id).orElseGet(InputStream::nullInputStream)) {
            return new String(mark.readNBytes(200), UTF_8);
        }
    }

    private Optional<String> ownId() {
        return RecordJournal.of(storage)
                .header(Streams.JOURNAL_ID, JournalId.class)
                .value()
                .map(JournalId::id);
    }

    private String createId() {
        var fresh = new JournalId(UUID.randomUUID().toString().replace("-", ""));
        return RecordJournal.of(storage)
                .update(Streams.JOURNAL_ID, JournalId.class, known -> Optional.of(known.orElse(fresh)))
                .orElseThrow()
                .id();
    }

    private RuntimeException refusal(String why) {
        return store.notPruned(PrintableText.of("Will not prune " + store.location("") + ": " + why));
    }
}
