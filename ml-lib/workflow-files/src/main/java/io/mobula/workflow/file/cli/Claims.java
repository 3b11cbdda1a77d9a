package io.mobula.workflow.file.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.Claim;
import io.mobula.run.log.RunStore;
import io.mobula.run.record.RecordJournal;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/** The claims of one kind in a project, as a plan has read them. A write fails if another command has changed its claim since. */
final class Claims {
    private static final int CLAIMS_PER_COMMIT = 200;

    private final RunStore store;
    private final Claim.Kind kind;
    private final SortedMap<String, Claim.Stored> known;

    Claims(Mobula mobula, Claim.Kind kind) {
        this.store = new RunStore(RecordJournal.of(RunStorage.of(mobula)));
        this.kind = kind;
        this.known = Claim.all(store.journal(), kind);
    }

    Optional<Claim> find(String name) {
        return Optional.ofNullable(known.get(name)).map(Claim.Stored::claim);
    }

    SortedMap<String, Claim> all() {
        var all = new TreeMap<String, Claim>();
        known.forEach((name, stored) -> all.put(name, stored.claim()));
        return all;
    }

    void set(Map<String, Claim> wanted) {
        wanted.entrySet().stream()
                .filter(one -> !find(one.getKey()).equals(Optional.of(one.getValue())))
                .gather(Gatherers.windowFixed(CLAIMS_PER_COMMIT))
                .forEach(batch -> {
                    var change = new Transaction();
                    batch.forEach(one -> change.setHeader(
                            expect(change, one.getKey()), one.getValue().toBytes()));
                    long version = commit(change);
                    batch.forEach(one -> known.put(one.getKey(), new Claim.Stored(one.getValue(), version)));
                });
    }

    /** Throws if the token may not write in the project, or the journal is full. Changes nothing. */
    void checkWritable() {
        store.commit(new Transaction().expect(kind.stream(""), Long.MAX_VALUE).setHeader(kind.stream(""), new byte[0]));
    }

    /** Throws if another command has changed the claim. */
    void check(String name) {
        if (store.version(kind.stream(name)) != version(name)) throw overtaken();
    }

    /** Deletes the claim, together with the other changes. */
    void release(String name, Transaction others) {
        var change = new Transaction();
        change.delete(expect(change, name));
        others.parts().forEach(change::add);
        var _ = commit(change);
    }

    /** Returns the stream of the claim. */
    private String expect(Transaction change, String name) {
        change.expect(kind.stream(name), version(name));
        return kind.stream(name);
    }

    private long version(String name) {
        return known.containsKey(name) ? known.get(name).version() : Journal.ABSENT;
    }

    private long commit(Transaction change) {
        return store.commit(change).orElseThrow(this::overtaken);
    }

    private IllegalStateException overtaken() {
        return new IllegalStateException("Another command has changed the owner of a " + kind.word()
                + " meanwhile, so this one has stopped. Run it again");
    }
}
