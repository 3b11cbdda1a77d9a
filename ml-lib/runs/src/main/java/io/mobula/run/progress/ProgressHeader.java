package io.mobula.run.progress;

import io.mobula.api.spi.Journal;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.util.Optional;

/**
 * The header of a progress log, which each write replaces.
 *
 * @param unsaved whether the run exists only for viewers, because it was started without {@code resume()}
 * @param writtenMillis the time of the write, by the writer's clock
 * @param job the driver of the job that has written the log; empty for an embedded program
 */
@StoredRecord(94)
public record ProgressHeader(
        @Field(1) Edition edition,
        @Field(2) boolean unsaved,
        @Field(3) long writtenMillis,
        @Field(4) Headline headline,
        @Field(5) Optional<String> job) {
    /**
     * Identifies the entries of a log. Within one edition, entries are only added.
     *
     * @param writer a random number of the recorder
     * @param rewrites how often that recorder has replaced all entries
     */
    public record Edition(@Field(1) long writer, @Field(2) long rewrites) {}

    public static Optional<ProgressHeader> find(RecordJournal journal, String run) {
        return journal.header(Streams.PROGRESS.of(run), ProgressHeader.class).value();
    }

    public static ProgressHeader of(Journal.Stream log) {
        return RecordCodec.read(log.header(), ProgressHeader.class);
    }
}
