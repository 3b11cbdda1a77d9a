package io.mobula.workflow.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Streams;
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
    private static final String ID = Streams.SETTING.of("journal-id");

    public void addOwn() throws IOException {
        String key = FOLDER + ownId().orElseGet(this::createId);
        if (store.size(key).isPresent()) return;
        String kind = storage.isEmbedded() ? "the embedded programs" : "a cluster";
        if (!storage.project().isDefault()) kind = "project " + storage.project() + " of " + kind;
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        store.put(key, (kind + " of user " + System.getProperty("user.name") + ", since " + now).getBytes(UTF_8));
    }

    /** Throws {@code STORE_NOT_PRUNED} unless this journal is the only one that uses the store, besides those given. */
    void checkAlone(Set<String> retired) throws IOException {
        var others = new TreeSet<String>();
        for (ArtifactStore.StoredKey mark : store.list(FOLDER))
            others.add(mark.key().substring(FOLDER.length()));
        for (String id : retired)
            if (!others.remove(id)) throw refusal("it has no journal " + id + " to retire. Check the id");
        if (ownId().filter(retired::contains).isPresent()) throw refusal("a journal cannot retire itself");
        boolean isUser = ownId().map(others::remove).orElse(false);
        if (!others.isEmpty())
            throw refusal(
                    "journal %s (%s) uses it, and may need any of its files. Give each project, cluster or Mobula folder its own store. If that journal is gone for good, add --retire %1$s"
                            .formatted(others.first(), describe(others.first())));
        if (!isUser && retired.isEmpty())
            throw refusal(
                    "this cluster or Mobula folder has never recorded a folder in it. Check the address, --project and --local");
    }

    void remove(Set<String> retired) throws IOException {
        for (String id : retired) {
            var _ = store.deleteIfOlder(FOLDER + id, Instant.MAX);
        }
    }

    private String describe(String id) throws IOException {
        try (InputStream mark = store.get(FOLDER + id).orElseGet(InputStream::nullInputStream)) {
            return new String(mark.readNBytes(200), UTF_8);
        }
    }

    private Optional<String> ownId() {
        return storage.journal().find(ID).map(stream -> new String(stream.header(), UTF_8));
    }

    private String createId() {
        byte[] id = UUID.randomUUID().toString().replace("-", "").getBytes(UTF_8);
        new RunStore(storage.journal())
                .commit(new Transaction().expect(ID, Journal.ABSENT).setHeader(ID, id));
        return ownId().orElseThrow();
    }

    private RuntimeException refusal(String why) {
        return store.notPruned(PrintableText.of("Will not prune " + store.location("") + ": " + why));
    }
}
