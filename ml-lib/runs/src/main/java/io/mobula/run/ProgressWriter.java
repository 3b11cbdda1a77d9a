package io.mobula.run;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.log.Streams;
import io.mobula.run.log.Value;
import io.mobula.run.progress.ProgressHeader;
import io.mobula.run.progress.ProgressModel;
import io.mobula.run.progress.ProgressReader;
import io.mobula.run.progress.ProgressSource;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Writes the progress log of one run, and the summary of the run if it is unsaved. It keeps the sum of all entries, and
 * rewrites the log from that sum when the log has grown too much or a write has failed.
 *
 * <p>Thread safety: one thread. Methods block.
 */
final class ProgressWriter<E> {
    /** The log may grow by this much before it is rewritten, or by its size after the last rewrite if that is more. */
    static final long GROWTH_BYTES = 4 << 20;

    private static final int BATCH_BYTES = 1 << 20;

    /** The run whose progress is written. */
    sealed interface Target {
        record Saved(String id) implements Target {}

        /**
         * @param process the process that executes the run
         * @param onCancel stops the run; called when a user has cancelled it
         */
        record Unsaved(RunSummary.Identity identity, String process, Runnable onCancel) implements Target {}
    }

    /** The final state of a run, with the reason for {@code FAILED}. */
    record End(State state, String problem) {}

    private final RunStore store;
    private final ProgressSource<E> source;
    private final Optional<String> job;
    private final long writer = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
    private Target target;

    /** Null before the first write. */
    private @Nullable ProgressModel<E> model;

    /** The versions of the last write fence off other writers, and spare a read before each write. */
    private long runVersion = Journal.ABSENT;

    private long logVersion = Journal.ABSENT;
    private List<String> earlierJobs = List.of();
    private boolean ownsLog;
    private boolean needsRewrite = true;
    private long rewrites;
    private long roomBytes;
    private long writtenNanos;

    ProgressWriter(RunStore store, Target target, ProgressSource<E> source, Optional<String> job) {
        this.job = job;
        this.store = store;
        this.target = target;
        this.source = source;
    }

    String id() {
        return switch (target) {
            case Target.Saved saved -> saved.id;
            case Target.Unsaved unsaved -> unsaved.identity.id();
        };
    }

    /**
     * Writes the changes of the source, if there are any or a heartbeat is due. After an exception it may be called
     * again.
     *
     * @return false if the run was deleted, is unsaved and has ended, or if another program has taken its log over
     */
    boolean write(Optional<End> end) {
        if (model == null)
            model = target instanceof Target.Saved
                    ? new ProgressReader<>(id(), source::newModel)
                            .refresh(store.journal())
                            .orElseGet(source::newModel)
                    : source.newModel();
        List<E> changes = source.changes();
        List<byte[]> entries = encoded(changes);
        changes.forEach(model::add);
        roomBytes -= size(entries);
        boolean rewrite = needsRewrite || roomBytes < 0;
        if (!rewrite && entries.isEmpty() && !isHeartbeatDue() && end.isEmpty()) return true;
        if (rewrite) {
            entries = encoded(model.compact());
            rewrites++;
            roomBytes = Math.max(GROWTH_BYTES, size(entries));
        }
        needsRewrite = true; // stays set if a commit throws
        int from = 0;
        do {
            int to = from;
            for (long bytes = 0; to < entries.size() && bytes < BATCH_BYTES; to++) bytes += entries.get(to).length;
            var batch = new Batch(entries.subList(from, to), rewrite && from == 0);
            if (!commit(batch, model, to == entries.size() ? end : Optional.empty())) return false;
            from = to;
        } while (from < entries.size());
        needsRewrite = false;
        writtenNanos = System.nanoTime();
        return true;
    }

    private boolean isHeartbeatDue() {
        return target instanceof Target.Unsaved && System.nanoTime() - writtenNanos >= UnsavedRuns.HEARTBEAT.toNanos();
    }

    private List<byte[]> encoded(List<E> entries) {
        return entries.stream().map(RecordCodec::bytes).toList();
    }

    private static long size(List<byte[]> entries) {
        return entries.stream().mapToLong(entry -> entry.length).sum();
    }

    private record Batch(List<byte[]> entries, boolean replacesLog) {}

    private boolean commit(Batch batch, ProgressModel<E> sum, Optional<End> end) {
        if (target instanceof Target.Saved && runVersion == Journal.ABSENT && !readVersions()) return false;
        do {
            String log = Streams.PROGRESS.of(id());
            var change =
                    new Transaction().expect(Streams.RUN.of(id()), runVersion).expect(log, logVersion);
            if (batch.replacesLog) change.delete(log);
            batch.entries.forEach(entry -> change.append(log, entry));
            var edition = new ProgressHeader.Edition(writer, rewrites);
            boolean unsaved = target instanceof Target.Unsaved;
            RecordJournal.setHeader(
                    change,
                    log,
                    new ProgressHeader(edition, unsaved, System.currentTimeMillis(), sum.headline(), job, earlierJobs));
            boolean changesRun = unsaved && (runVersion == Journal.ABSENT || end.isPresent());
            if (changesRun) setSummary(change, (Target.Unsaved) target, end);
            OptionalLong version = store.journal().commit(change);
            if (version.isPresent()) {
                logVersion = version.getAsLong();
                if (changesRun) runVersion = logVersion;
                ownsLog = true;
                return true;
            }
        } while (readVersions());
        return false;
    }

    private void setSummary(Transaction change, Target.Unsaved unsaved, Optional<End> end) {
        RunSummary.Identity run = unsaved.identity;
        if (runVersion == Journal.ABSENT)
            RecordJournal.append(
                    change, Streams.COMMANDS.of(run.id()), new RunCommand.Start(Value.NOTHING, run.startedMillis()));
        RunSummary summary = UnsavedRuns.running(run, unsaved.process);
        if (end.isPresent()) AttachedRuns.release(change, summary, end.get().state, end.get().problem);
        else RunStore.setSummary(change, summary);
    }

    /** Finds out what others have changed. Returns false if this writer must stop. */
    private boolean readVersions() {
        Optional<RunStore.Stored> run = store.find(id());
        Header<ProgressHeader> log = store.journal().header(Streams.PROGRESS.of(id()), ProgressHeader.class);
        boolean own =
                log.value().filter(found -> found.edition().writer() == writer).isPresent();
        if (!own && !ownsLog && target instanceof Target.Unsaved(var taken, String process, Runnable onCancel)) {
            // A run of the same name has started in the same second, so the number gets three more digits.
            long second = taken.number() < 100_000_000_000_000L ? taken.number() : taken.number() / 1_000;
            long number = second * 1_000 + ThreadLocalRandom.current().nextInt(1_000);
            target = new Target.Unsaved(
                    new RunSummary.Identity(taken.workflow(), number, "", taken.startedMillis()), process, onCancel);
            return true;
        }
        if (run.isEmpty() || (ownsLog && !own)) return false;
        runVersion = run.get().version();
        logVersion = log.version();
        earlierJobs = log.value().map(found -> found.jobsBefore(job)).orElse(List.of());
        State state = run.get().summary().state();
        if (target instanceof Target.Unsaved unsaved && (state == State.CANCELLING || state == State.CANCELLED))
            unsaved.onCancel.run();
        return target instanceof Target.Saved || !state.hasEnded(); // a second end would fire its triggers again
    }
}
