package io.mobula.run.progress;

import io.mobula.api.spi.Journal;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Follows the progress log of one run, and reads only the entries that are new. */
public final class ProgressReader<M extends ProgressModel<?>> {
    private final String stream;
    private final Supplier<M> empty;
    private M model;
    private ProgressHeader.@Nullable Edition edition;
    private long entriesRead;
    private Optional<String> job = Optional.empty();
    private List<String> earlierJobs = List.of();

    public ProgressReader(String run, Supplier<M> empty) {
        this.stream = Streams.PROGRESS.of(run);
        this.empty = empty;
        this.model = empty.get();
    }

    /** The {@link ProgressHeader#job} as of the last {@link #refresh}. */
    public Optional<String> job() {
        return job;
    }

    /** The {@link ProgressHeader#earlierJobs} as of the last {@link #refresh}. */
    public List<String> earlierJobs() {
        return earlierJobs;
    }

    /** Returns the model with all entries so far; empty if the run has no progress log. */
    public Optional<M> refresh(RecordJournal journal) {
        for (boolean first = true; ; first = false) {
            Optional<Journal.Stream> log = journal.find(stream);
            if (log.isEmpty()) return Optional.empty();
            ProgressHeader header = ProgressHeader.of(log.get());
            job = header.job();
            earlierJobs = header.earlierJobs();
            ProgressHeader.Edition present = header.edition();
            if (!present.equals(edition)) {
                edition = present;
                model = empty.get();
                entriesRead = 0;
            } else if (!first || entriesRead >= log.get().records()) return Optional.of(model);
            // The log may be rewritten during this read. The next round notices that.
            journal.readBytes(stream, entriesRead, entry -> {
                add((ProgressModel<?>) model, entry);
                entriesRead++;
            });
        }
    }

    private static <E> void add(ProgressModel<E> model, byte[] entry) {
        model.add(RecordCodec.read(entry, model.entryType()));
    }
}
