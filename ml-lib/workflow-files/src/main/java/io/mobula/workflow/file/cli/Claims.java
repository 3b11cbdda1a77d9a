package io.mobula.workflow.file.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.Claim;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/** The claims of one kind in a project, as a plan has read them. A write fails if another command has changed its claim since. */
final class Claims {
    private static final int CLAIMS_PER_COMMIT = 200;

    private final RecordJournal journal;
    private final Claim.Kind kind;
    /** By the names of their streams. */
    private final Map<String, Header<Claim>> known = new HashMap<>();

    Claims(Mobula mobula, Claim.Kind kind) {
        this.journal = RecordJournal.of(RunStorage.of(mobula));
        this.kind = kind;
        journal.headers(kind.stream(""), Claim.class).forEach(header -> known.put(header.stream(), header));
    }

    Optional<Claim> find(String name) {
        return header(name).value();
    }

    SortedMap<String, Claim> all() {
        var all = new TreeMap<String, Claim>();
        known.forEach((stream, header) -> header.value()
                .ifPresent(claim -> all.put(stream.substring(kind.stream("").length()), claim)));
        return all;
    }

    void set(Map<String, Claim> wanted) {
        wanted.entrySet().stream()
                .filter(one -> !find(one.getKey()).equals(Optional.of(one.getValue())))
                .gather(Gatherers.windowFixed(CLAIMS_PER_COMMIT))
                .forEach(batch -> {
                    var change = new Transaction();
                    batch.forEach(one -> header(one.getKey()).replace(change, one.getValue()));
                    long version = commit(change);
                    for (Map.Entry<String, Claim> one : batch) {
                        String stream = kind.stream(one.getKey());
                        known.put(stream, new Header<>(stream, version, Optional.of(one.getValue())));
                    }
                });
    }

    /** Throws if the token may not write in the project, or the journal is full. Changes nothing. */
    void checkWritable() {
        journal.checkWritable(kind.stream(""));
    }

    /** Throws if another command has changed the claim. */
    void check(String name) {
        if (journal.version(kind.stream(name)) != header(name).version()) throw overtaken();
    }

    /** Deletes the claim, together with the other changes. */
    void release(String name, Transaction others) {
        Transaction change = header(name).delete(new Transaction());
        others.parts().forEach(change::add);
        var _ = commit(change);
    }

    private Header<Claim> header(String name) {
        return known.getOrDefault(kind.stream(name), Header.absent(kind.stream(name)));
    }

    private long commit(Transaction change) {
        return journal.commit(change).orElseThrow(this::overtaken);
    }

    private IllegalStateException overtaken() {
        return new IllegalStateException("Another command has changed the owner of a " + kind.word()
                + " meanwhile, so this one has stopped. Run it again");
    }
}
