package io.mobula.run;

import io.mobula.run.log.CleanupClock;
import io.mobula.run.log.Retention;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Streams;
import io.mobula.run.progress.ProgressHeader;
import io.mobula.run.record.RecordJournal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The rules for sweeps and training runs without {@code resume()}. They are attached runs that exist only for viewers:
 * nothing continues them, and {@code Workflows.list} leaves them out.
 */
public final class UnsavedRuns {
    /** The note of an unsaved run whose program was killed. */
    public static final String LOST = "its program is gone. With resume() it could be continued";

    /** The longest time between two writes of a running recorder. */
    static final Duration HEARTBEAT = Duration.ofSeconds(5);

    private static final String PROGRAM = AttachedRuns.PREFIX + "unsaved.";

    private static final int MOST_RUNS = 200;
    private static final long MOST_BYTES = 1L << 30;
    private static final Duration SILENCE = Duration.ofMinutes(1);
    private static final int MOST_NAME_CHARS = 90;
    private static final DateTimeFormatter NUMBER =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmss").withZone(ZoneOffset.UTC);

    private UnsavedRuns() {}

    public static boolean isUnsaved(RunSummary run) {
        return run.program().startsWith(PROGRAM);
    }

    /** The first summary of a run that this process executes. */
    static RunSummary running(RunSummary.Identity run, String process) {
        String holder = PROGRAM + AttachedRuns.BEFORE_PROCESS + process;
        return new RunSummary(run, holder, RunSummary.State.RUNNING, run.startedMillis(), "");
    }

    /** The run's number is its start in UTC, so it uses up no number of the saved run with the same name. */
    static RunSummary.Identity identity(String kind, String name, long startedMillis) {
        String safe = name.replaceAll("[^\\p{L}\\p{N}._-]+", "_");
        int end = safe.offsetByCodePoints(0, Math.min(safe.codePointCount(0, safe.length()), MOST_NAME_CHARS));
        long number = Long.parseLong(NUMBER.format(Instant.ofEpochMilli(startedMillis)));
        return new RunSummary.Identity(kind + "." + safe.substring(0, end), number, "", startedMillis);
    }

    /** A run whose program is gone has ended at its last report. */
    public static long lostAtMillis(RecordJournal journal, RunSummary run) {
        return ProgressHeader.find(journal, run.id())
                .map(ProgressHeader::writtenMillis)
                .orElse(run.changedMillis());
    }

    /** Whether the run's recorder has written recently. */
    private static boolean isReporting(RecordJournal journal, String run, long nowMillis) {
        return ProgressHeader.find(journal, run)
                .filter(header -> nowMillis - header.writtenMillis() < SILENCE.toMillis())
                .isPresent();
    }

    /** Deletes the unsaved runs that are beyond the retention of all runs, or beyond the limits for unsaved ones. */
    static void deleteOld(RunStore store, long nowMillis) {
        record Log(String run, long writtenMillis, long sizeBytes) {}
        List<Log> logs = new ArrayList<>();
        store.journal().forEach(Streams.PROGRESS.of(), log -> {
            ProgressHeader header = ProgressHeader.of(log);
            if (header.unsaved()) logs.add(new Log(Streams.lastPart(log), header.writtenMillis(), log.sizeBytes()));
        });
        if (logs.size() < 2) return;
        logs.sort(Comparator.comparingLong(Log::writtenMillis).reversed());
        Retention retention = Retention.read(store.journal());
        long trustedMillis = CleanupClock.read(store.journal(), nowMillis);
        long totalBytes = 0;
        for (int newer = 0; newer < logs.size(); newer++) {
            Log log = logs.get(newer);
            totalBytes += log.sizeBytes;
            boolean old = Duration.ofMillis(trustedMillis - log.writtenMillis).compareTo(retention.age()) > 0;
            if (!old && newer < MOST_RUNS && totalBytes <= Math.min(MOST_BYTES, retention.sizeBytes())) continue;
            store.find(log.run)
                    .filter(run ->
                            run.summary().state().hasEnded() || !isReporting(store.journal(), log.run, nowMillis))
                    .ifPresent(store::delete);
        }
    }
}
