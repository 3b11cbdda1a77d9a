package io.mobula.run.asset;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import java.util.List;

/**
 * Reads and moves the {@linkplain Pin pins} of assets: branches, aliases of models, and deployments. Methods block.
 */
public record AssetPins(RecordJournal journal) {
    /** The header has no value if the pin does not exist. */
    public Header<Pin> find(String asset, String name) {
        return journal.header(stream(asset, name), Pin.class);
    }

    /** The pins of an asset whose names begin with the prefix, sorted by name. */
    public List<Pin> list(String asset, String prefix) {
        return journal.headers(stream(asset, prefix), Pin.class).stream()
                .flatMap(header -> header.value().stream())
                .toList();
    }

    /** The kept moves of a pin, the newest first. As many are kept as an asset keeps versions. */
    public List<Pin> history(String asset, String name) {
        return journal.records(stream(asset, name), 0, Pin.class).reversed();
    }

    /** Creates or moves a pin, wherever it is. */
    public void move(Pin pin) {
        journal.transact(change -> add(change, pin, find(pin.version().asset(), pin.name())));
    }

    /** Moves a pin unless it has moved since {@link #find} returned this header. Returns whether it did. */
    public boolean move(Pin pin, Header<?> seen) {
        return journal.commit(add(new Transaction(), pin, seen)).isPresent();
    }

    /** Creates a pin. Returns false if it exists. */
    public boolean create(Pin pin) {
        return move(pin, Header.absent(stream(pin.version().asset(), pin.name())));
    }

    private Transaction add(Transaction change, Pin pin, Header<?> seen) {
        String stream = seen.stream();
        seen.expect(change);
        if (journal.find(stream).filter(AssetStore::isOverfull).isPresent()) {
            change.delete(stream);
            new AssetStore(journal).newestRecords(stream).forEach(record -> change.append(stream, record));
        }
        RecordJournal.setHeader(change, stream, pin);
        return RecordJournal.append(change, stream, pin);
    }

    /** Deletes a pin with its history. Returns false if it did not exist. */
    @CanIgnoreReturnValue
    public boolean delete(String asset, String name) {
        boolean existed = journal.find(stream(asset, name)).isPresent();
        if (existed) journal.commit(new Transaction().delete(stream(asset, name)));
        return existed;
    }

    /** Names contain no tabs, so a tab separates them. */
    static String stream(String asset, String name) {
        return Streams.ASSET_PIN.of(asset) + "\t" + name;
    }
}
