package io.mobula.controlapi.backup;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.backup.BackupStreams;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.core.Cron;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.json.JsonMapper;

/** The schedule and the last backup in the journal of the whole cluster, each as JSON in the header of a stream. */
public record BackupRecords(RecordJournal journal) {
    public record Last(String file, Instant time, long sizeBytes) {}

    /** @param project the project whose secrets have the keys for S3 */
    record Plan(BackupFolder location, String project, String cron, ZoneId zone, int keep) {
        Instant next(Instant after) {
            return Instant.ofEpochMilli(Cron.parse(cron, zone).next(after.toEpochMilli()));
        }
    }

    /** @param failure that of the latest attempt */
    record Schedule(Plan plan, Instant due, Optional<String> failure) {}

    record Stored(Schedule schedule, long version) {}

    public static BackupRecords of(Mobula session) {
        return new BackupRecords(RecordJournal.ofAllProjects(RunStorage.of(session)));
    }

    public Optional<Last> last() {
        return journal.find(BackupStreams.LAST)
                .map(stream -> JsonMapper.shared().readValue(stream.header(), Last.class));
    }

    /** Whether the latest scheduled attempt has failed; empty without a schedule. */
    public Optional<Boolean> isFailing() {
        return schedule().map(stored -> stored.schedule.failure.isPresent());
    }

    Optional<Stored> schedule() {
        return journal.find(BackupStreams.SCHEDULE)
                .map(stream ->
                        new Stored(JsonMapper.shared().readValue(stream.header(), Schedule.class), stream.version()));
    }

    void set(Last last) {
        var _ = write(new Transaction(), BackupStreams.LAST, last);
    }

    void set(Schedule schedule) {
        var _ = write(new Transaction(), BackupStreams.SCHEDULE, schedule);
    }

    /** Empty if the schedule has changed since it was read. */
    Optional<Stored> replace(Stored read, Schedule next) {
        return write(new Transaction().expect(BackupStreams.SCHEDULE, read.version), BackupStreams.SCHEDULE, next)
                .stream()
                .mapToObj(version -> new Stored(next, version))
                .findFirst();
    }

    void removeSchedule() {
        journal.commit(new Transaction().delete(BackupStreams.SCHEDULE));
    }

    private OptionalLong write(Transaction change, String stream, Record value) {
        return journal.commit(change.setHeader(stream, JsonMapper.shared().writeValueAsBytes(value)));
    }
}
