package io.mobula.journal;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Migration;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Turns transactions into one frame. Each transaction sees those before it, but the index stays unchanged until the
 * frame is on disk.
 */
final class CommitPlan {
    /** A stream as it will be after the transactions so far. */
    private static final class Planned {
        long version;
        int records;
        byte[] header = {};
    }

    private final StreamIndex index;
    private final Map<String, Planned> streams = new HashMap<>();
    private final Frame frame = new Frame();
    private final boolean isOld;
    private long number;

    /** @param isOld whether the records need the {@link JournalMigration} */
    CommitPlan(StreamIndex index, long lastTransaction, boolean isOld) {
        this.isOld = isOld;
        this.index = index;
        this.number = lastTransaction;
    }

    /** Adds a transaction and returns its number; empty if it expects another version of a stream. */
    OptionalLong add(Transaction transaction) {
        for (Transaction.Part part : transaction.parts())
            if (part instanceof Transaction.Expect(String name, long version) && planned(name).version != version)
                return OptionalLong.empty();
        number++;
        transaction.parts().forEach(this::plan);
        return OptionalLong.of(number);
    }

    private void plan(Transaction.Part part) {
        String name = part.stream();
        Planned stream = planned(name);
        switch (part) {
            case Transaction.Expect _ -> {
                return;
            }
            case Transaction.Delete _ -> {
                if (stream.version != Journal.ABSENT) frame.add(name, Journal.ABSENT, new Item.Deletion());
                streams.put(name, new Planned());
                return;
            }
            case Transaction.SetHeader set -> {
                stream.header = isOld ? Migration.get().headerOf(name, set.header()) : set.header();
                frame.add(name, number, new Item.Header(stream.header));
            }
            case Transaction.Append append -> {
                var record = new Item.RecordAt(stream.records++, append.record());
                frame.add(name, number, isOld ? JournalMigration.migrate(name, record) : record);
            }
            case Transaction.Keep keep -> {
                // The new version needs an item that carries it.
                if (keep.files().isEmpty()) frame.add(name, number, new Item.Header(stream.header));
                for (SavedValue.File file : keep.files()) frame.add(name, number, new Item.KeptFile(file));
            }
        }
        stream.version = number;
    }

    private Planned planned(String name) {
        return streams.computeIfAbsent(name, _ -> {
            var planned = new Planned();
            index.find(name).ifPresent(now -> {
                planned.version = now.version();
                planned.records = (int) now.records();
                planned.header = now.header();
            });
            return planned;
        });
    }

    byte[] finish() {
        return frame.finish(number);
    }
}
