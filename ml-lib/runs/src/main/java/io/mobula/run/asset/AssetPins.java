package io.mobula.run.asset;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads and moves the {@linkplain Pin pins} of assets: branches, aliases of models, and deployments. Methods block.
 */
public record AssetPins(RecordJournal journal) {
    /**
     * A pin as it was read.
     *
     * @param pin empty if it does not exist
     * @param revision changes with each move
     */
    public record Found(Optional<Pin> pin, long revision) {}

    public Found find(String asset, String name) {
        return journal.find(stream(asset, name))
                .map(stream -> new Found(Optional.of(Pin.read(stream.header())), stream.version()))
                .orElse(new Found(Optional.empty(), Journal.ABSENT));
    }

    /** The pins of an asset whose names begin with the prefix, sorted by name. */
    public List<Pin> list(String asset, String prefix) {
        return journal.listAll(stream(asset, prefix)).stream()
                .map(stream -> Pin.read(stream.header()))
                .toList();
    }

    /** The kept moves of a pin, the newest first. As many are kept as an asset keeps versions. */
    public List<Pin> history(String asset, String name) {
        var moves = new ArrayList<Pin>();
        new RunStore(journal).read(stream(asset, name), 0, record -> moves.add(Pin.read(record)));
        return moves.reversed();
    }

    /** Creates or moves a pin, wherever it is. */
    public void move(Pin pin) {
        while (!move(pin, find(pin.version().asset(), pin.name()).revision())) {}
    }

    /** Moves a pin if it still has this {@linkplain Found#revision revision}, and returns whether it had. */
    public boolean move(Pin pin, long revision) {
        var change = new Transaction();
        add(change, pin, revision);
        return new RunStore(journal).commit(change).isPresent();
    }

    /** Adds a move to a transaction, which then commits only if the pin still has this revision. */
    public void add(Transaction change, Pin pin, long revision) {
        String stream = stream(pin.version().asset(), pin.name());
        change.expect(stream, revision);
        if (journal.find(stream).filter(AssetStore::isOverfull).isPresent()) {
            change.delete(stream);
            new AssetStore(journal).newestRecords(stream).forEach(record -> change.append(stream, record));
        }
        byte[] record = pin.toBytes();
        change.setHeader(stream, record).append(stream, record);
    }

    /** Deletes a pin with its history. Returns false if it did not exist. */
    @CanIgnoreReturnValue
    public boolean delete(String asset, String name) {
        boolean existed = journal.find(stream(asset, name)).isPresent();
        if (existed) new RunStore(journal).commit(new Transaction().delete(stream(asset, name)));
        return existed;
    }

    /** Names contain no tabs, so a tab separates them. */
    static String stream(String asset, String name) {
        return Streams.ASSET_PIN.of(asset) + "\t" + name;
    }
}
