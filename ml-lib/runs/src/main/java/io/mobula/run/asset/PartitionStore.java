package io.mobula.run.asset;

import io.mobula.api.spi.Transaction;
import io.mobula.run.log.Streams;
import io.mobula.run.partition.PartitionSet;
import io.mobula.run.record.RecordJournal;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Stores how assets are partitioned, and the names that were added to sets. {@link AssetStore} has the versions. */
public record PartitionStore(RecordJournal journal) {
    private static final int NAMES_PER_COMMIT = 1_000;

    /** Empty for an asset without partitions. */
    public Optional<PartitionSet> find(String asset) {
        return journal.header(Streams.PARTITION_SET.of(asset), PartitionSet.class)
                .value();
    }

    /** The assets that have partitions, sorted by name. */
    public List<String> assets() {
        return after(Streams.PARTITION_SET.of());
    }

    /** Adds to a transaction how an asset is partitioned from now on. */
    public static void declare(Transaction change, String asset, Optional<PartitionSet> set) {
        String stream = Streams.PARTITION_SET.of(asset);
        if (set.isEmpty()) change.delete(stream);
        else RecordJournal.setHeader(change, stream, set.get());
    }

    /** The names of a set, sorted. */
    public List<String> names(String set) {
        return after(stream(set, ""));
    }

    public boolean hasName(String set, String name) {
        return journal.find(stream(set, name)).isPresent();
    }

    public void addNames(String set, Collection<String> names) {
        change(set, names, (change, stream) -> change.setHeader(stream, new byte[0]));
    }

    public void removeNames(String set, Collection<String> names) {
        change(set, names, Transaction::delete);
    }

    private void change(String set, Collection<String> names, BiConsumer<Transaction, String> each) {
        List<String> all = List.copyOf(names);
        for (int from = 0; from < all.size(); from += NAMES_PER_COMMIT) {
            var change = new Transaction();
            all.subList(from, Math.min(all.size(), from + NAMES_PER_COMMIT))
                    .forEach(name -> each.accept(change, stream(set, name)));
            journal.commit(change);
        }
    }

    private static String stream(String set, String name) {
        return Streams.PARTITION_NAME.of(set + "\t" + name);
    }

    private List<String> after(String prefix) {
        return journal.listAll(prefix).stream()
                .map(stream -> stream.name().substring(prefix.length()))
                .toList();
    }
}
