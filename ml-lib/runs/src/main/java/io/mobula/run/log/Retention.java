package io.mobula.run.log;

import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;

/**
 * Limits for ended runs: one is deleted when it is older than {@code age}, or when newer ones fill {@code sizeBytes}. A
 * sweep or training run that is saved under its name stays and does not count, because it may hold the only copy of a model.
 */
@StoredRecord(26)
public record Retention(@Field(1) Duration age, @Field(2) long sizeBytes) {
    public static final Duration MAX_CLEANUP_INTERVAL = Duration.ofHours(1);

    private static final Duration MIN_CLEANUP_INTERVAL = Duration.ofMinutes(1);
    private static final Retention DEFAULT = new Retention(Duration.ofDays(30), 10L << 30);
    private static final String SETTING = Streams.SETTING.of("retention");
    /** A run is not deleted for its size during this time, so that its result can be read and a failure retried. */
    private static final Duration PROTECTED = Duration.ofDays(1);

    public static Retention read(RecordJournal journal) {
        return journal.header(SETTING, Retention.class).value().orElse(DEFAULT);
    }

    public void write(RecordJournal journal) {
        journal.commit(RecordJournal.setHeader(new Transaction(), SETTING, this));
    }

    /** The time between two cleanups. It follows a short age, so that runs do not stay many times as long as asked. */
    public Duration cleanupInterval() {
        return Duration.ofSeconds(
                Math.clamp(age.toSeconds() / 4, MIN_CLEANUP_INTERVAL.toSeconds(), MAX_CLEANUP_INTERVAL.toSeconds()));
    }

    /** Deletes those of the runs that are beyond these limits, expired results in the cache, and old entries of the feed. */
    public void apply(RunStore store, List<RunStore.Stored> runs, long nowMillis) {
        var sizes = new HashMap<String, Long>();
        for (Streams kind : List.of(Streams.RUN, Streams.EVENTS, Streams.COMMANDS, Streams.PROGRESS))
            store.journal()
                    .forEach(kind.of(), stream -> sizes.merge(Streams.lastPart(stream), stream.sizeBytes(), Long::sum));
        store.journal()
                .forEach(
                        Streams.DATA.of(),
                        stream -> sizes.merge(stream.name().split("/", -1)[1], stream.sizeBytes(), Long::sum));
        List<RunStore.Stored> newestFirst = runs.stream()
                .filter(run -> run.summary().state().hasEnded()
                        && !run.summary().identity().isSavedByName())
                .sorted(Comparator.comparingLong(run -> -run.summary().changedMillis()))
                .toList();
        var codeBytes = new HashMap<String, Long>();
        long total = 0;
        for (RunStore.Stored run : newestFirst) {
            RunSummary summary = run.summary();
            // The runs of a program share its jars, so only the first one pays for them.
            total += sizes.getOrDefault(summary.id(), 0L) - codeBytes.getOrDefault(summary.program(), 0L);
            codeBytes.computeIfAbsent(summary.program(), _ -> codeBytes(store, summary.id()));
            Duration old = Duration.ofMillis(nowMillis - summary.changedMillis());
            if (old.compareTo(age) > 0 || (total > sizeBytes && old.compareTo(PROTECTED) > 0)) store.expire(run);
        }
        StepCache.deleteExpired(store.journal(), nowMillis);
        new RunFeed(store.journal()).trim();
    }

    private static long codeBytes(RunStore store, String id) {
        return store.commands(id).ofType(RunCommand.Define.class).reversed().stream()
                .limit(1)
                .flatMap(define -> define.classPath().saved().files().stream())
                .mapToLong(SavedValue.File::sizeBytes)
                .sum();
    }
}
