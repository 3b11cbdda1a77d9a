package io.mobula.session.keys;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.entries.Changes;
import io.mobula.entries.EntryLog;
import io.mobula.entries.EntryStore;
import io.mobula.session.BlockingWaits;
import io.mobula.session.state.StateStorage;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;

/** The entries of a shard whose actor cannot be asked, read from the journal. */
record StoredShard(StateStorage storage, Definition definition, int index) {
    /** The entries of one commit. The owner may commit further changes meanwhile. */
    EntryStore read() {
        while (true) {
            byte[] files = files();
            EntryStore store = log(definition.isInForce()).store();
            store.close();
            // The records continue the files that the header names, so both must be of one image.
            if (Arrays.equals(files, files())) return store;
        }
    }

    private byte[] files() {
        return storage.journal()
                .find(definition.group().entriesStream(index))
                .map(Journal.Stream::header)
                .orElse(new byte[0]);
    }

    /**
     * Changes the entries as the shard's owner, so that a life that only seems to have ended saves nothing more (KEY-1).
     *
     * @return empty if another owner or definition has come between, and nothing is changed
     */
    <R> Optional<R> change(BiFunction<EntryStore, Changes, R> change) {
        Journal journal = storage.journal();
        String stream = definition.group().ownerStream(index);
        var owner = journal.find(stream);
        if (owner.isEmpty()) return Optional.empty();
        OptionalLong token = BlockingWaits.forFuture(
                journal.write(new Transaction()
                        .add(definition.isInForce())
                        .expect(stream, owner.get().version())
                        .setHeader(stream, owner.get().header())),
                "Changing the " + definition.group());
        if (token.isEmpty()) return Optional.empty();
        EntryLog log = log(new Transaction.Expect(stream, token.getAsLong()));
        try (EntryStore store = log.store()) {
            var changes = new Changes();
            R result = change.apply(store, changes);
            log.apply(changes);
            return log.beginCommit().getAsBoolean() ? Optional.of(result) : Optional.empty();
        }
    }

    private EntryLog log(Transaction.Expect ownership) {
        return new EntryLog(storage.journal(), definition.group().entriesStream(index), ownership, storage.files());
    }
}
