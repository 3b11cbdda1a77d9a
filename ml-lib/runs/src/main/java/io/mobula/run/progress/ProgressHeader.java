package io.mobula.run.progress;

import io.mobula.api.spi.Journal;
import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.util.Optional;

/**
 * The header of a progress log, which each write replaces.
 *
 * @param unsaved whether the run exists only for viewers, because it was started without {@code resume()}
 * @param writtenMillis the time of the write, by the writer's clock
 * @param job the driver of the job that has written the log; empty for an embedded program
 */
public record ProgressHeader(
        Edition edition, boolean unsaved, long writtenMillis, Headline headline, Optional<String> job) {
    /**
     * Identifies the entries of a log. Within one edition, entries are only added.
     *
     * @param writer a random number of the recorder
     * @param rewrites how often that recorder has replaced all entries
     */
    public record Edition(long writer, long rewrites) {}

    public static Optional<ProgressHeader> find(RecordJournal journal, String run) {
        return journal.find(Streams.PROGRESS.of(run)).map(ProgressHeader::of);
    }

    public static ProgressHeader of(Journal.Stream log) {
        var in = new RecordReader(log.header());
        return new ProgressHeader(
                new Edition(in.number(), in.number()),
                in.flag(),
                in.number(),
                new Headline(in.number(), in.number(), PlainValues.read(in)),
                in.hasMore() ? Optional.of(in.text()) : Optional.empty());
    }

    public byte[] toBytes() {
        var out = new RecordWriter()
                .number(edition.writer)
                .number(edition.rewrites)
                .flag(unsaved)
                .number(writtenMillis)
                .number(headline.done())
                .number(headline.size());
        PlainValues.write(out, headline.metrics());
        job.ifPresent(out::text);
        return out.toBytes();
    }
}
