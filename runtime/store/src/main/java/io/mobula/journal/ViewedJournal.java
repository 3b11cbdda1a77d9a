package io.mobula.journal;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** A journal whose reads pass a {@link RecordView}. */
public record ViewedJournal(Journal stored, RecordView view) implements Journal {
    @Override
    public CompletableFuture<OptionalLong> write(Transaction transaction) {
        return stored.write(transaction);
    }

    @Override
    public Optional<Stream> find(String name) {
        return stored.find(name).map(view::of);
    }

    @Override
    public List<Stream> list(String prefix, String after) {
        return view.list(from -> stored.list(prefix, from), after, _ -> true);
    }

    @Override
    public Changes changes(String prefix, String after, long transaction) {
        return view.of(stored.changes(prefix, after, transaction), _ -> true);
    }

    @Override
    public List<byte[]> read(String name, long from) {
        return view.read(name, index -> stored.read(name, index), from);
    }

    @Override
    public CompletableFuture<Void> changed(String name, long version) {
        return stored.changed(name, version);
    }

    @Override
    public CompletableFuture<Void> changedIn(String folder, long transaction) {
        return stored.changedIn(folder, transaction);
    }

    @Override
    public Journal monotonic() {
        return new ViewedJournal(stored.monotonic(), view);
    }
}
