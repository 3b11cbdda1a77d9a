package io.mobula.run.progress;

import io.mobula.api.spi.Journal;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The header of a progress log, which each write replaces.
 *
 * @param unsaved whether the run exists only for viewers, because it was started without {@code resume()}
 * @param writtenMillis the time of the write, by the writer's clock
 * @param job the driver of the job that has written the log; empty for an embedded program
 * @param earlierJobs the last jobs that have executed the run before that one, the oldest first
 */
@StoredRecord(94)
public record ProgressHeader(
        @Field(1) Edition edition,
        @Field(2) boolean unsaved,
        @Field(3) long writtenMillis,
        @Field(4) Headline headline,
        @Field(5) Optional<String> job,
        @Field(6) List<String> earlierJobs) {
    private static final int MAX_EARLIER_JOBS = 20;

    public ProgressHeader(
            Edition edition, boolean unsaved, long writtenMillis, Headline headline, Optional<String> job) {
        this(edition, unsaved, writtenMillis, headline, job, List.of());
    }

    /** The {@link #earlierJobs} for a job that takes the log over. */
    public List<String> jobsBefore(Optional<String> next) {
        List<String> all = Stream.concat(earlierJobs.stream(), job.stream())
                .filter(one -> !next.equals(Optional.of(one)))
                .toList();
        return all.subList(Math.max(0, all.size() - MAX_EARLIER_JOBS), all.size());
    }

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
