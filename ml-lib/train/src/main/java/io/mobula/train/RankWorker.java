package io.mobula.train;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ActorException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.resource.Resources;
import io.mobula.run.reads.SeenFiles;
import io.mobula.run.reads.WorkWatch;
import io.mobula.train.checkpoint.Checkpoints;
import io.mobula.train.collective.Collective;
import io.mobula.train.collective.CollectiveException;
import io.mobula.train.collective.Membership;
import io.mobula.train.data.Batches;
import io.mobula.train.data.Dataset;
import io.mobula.train.group.ComparedState;
import io.mobula.train.group.Drains;
import io.mobula.train.progress.TimeShares;
import java.io.Closeable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link Worker} for a rank in the cluster. */
final class RankWorker implements Worker {
    private static final Logger LOG = LoggerFactory.getLogger(RankWorker.class);

    private final Assignment assignment;
    private final Membership member;
    private final Mobula mobula;
    private final long startNanos = System.nanoTime();
    /** Empty unless the run can be resumed. */
    private final Optional<WorkWatch> watch;

    private long checkpointNanos;
    private long reportNanos;
    private int iteration;
    /** Whether the loop has read the checkpoint. */
    private boolean hasRead;

    private boolean shouldCheckpoint;
    /** The number of the report that the loop waits in; 0 if it does not wait. Other threads read it. */
    private volatile long waiting;

    private final RowCounts batchedRows = new RowCounts();
    /** Counted apart, because a share that was loaded once stays in use while the loop reads batches. */
    private final RowCounts sharedRows = new RowCounts();

    RankWorker(Assignment assignment, Membership member, Mobula mobula) {
        this.assignment = assignment;
        this.member = member;
        this.mobula = mobula;
        this.iteration = Math.toIntExact(assignment.from().step());
        this.watch = assignment.watched().map(texts -> new WorkWatch(texts, null, this::sendSeen));
    }

    <R extends @Nullable Object> R run(TrainLoop<? extends R> loop) throws Exception {
        if (watch.isEmpty()) return loop.run(this);
        try (WorkWatch files = watch.get();
                Closeable _ = () -> endWatch(files)) {
            return loop.run(this);
        }
    }

    private static void endWatch(WorkWatch files) {
        if (!Thread.currentThread().isInterrupted()) files.end(false);
    }

    private void sendSeen(SeenFiles files) {
        try {
            assignment.mailbox().run(mailbox -> mailbox.addSeen(files)).get();
        } catch (ActorException e) {
            throw CollectiveException.aborted(assignment.name() + " has lost its run: " + e.detail());
        }
    }

    @Override
    public int rank() {
        return assignment.rank();
    }

    @Override
    public int size() {
        return assignment.group().size();
    }

    @Override
    public int localRank() {
        return assignment.localRank();
    }

    @Override
    public String host() {
        return assignment.group().get(rank()).host();
    }

    @Override
    public String node() {
        return assignment.node();
    }

    @Override
    public RankLayout layout() {
        return assignment.layout();
    }

    @Override
    public Resources resources() {
        return assignment.resources();
    }

    @Override
    public int iteration() {
        return iteration;
    }

    @Override
    public <S> Optional<S> checkpoint(Class<S> type) {
        hasRead = true;
        return assignment
                .from()
                .value()
                .map(value -> timeCheckpoint(() -> assignment.format().read(type, value.get())));
    }

    @Override
    public <T> Batches<T> batches(Dataset<T> data, int batchRows) {
        return Worker.super.batches(data, batchRows).counting(rows -> batchedRows.add(data, rows));
    }

    @Override
    public <T> List<T> share(Dataset<T> data) {
        List<T> share = Worker.super.share(data);
        sharedRows.add(data, share.size());
        return share;
    }

    private <T> T timeCheckpoint(Supplier<T> work) {
        long beforeNanos = System.nanoTime();
        T result = work.get();
        checkpointNanos += System.nanoTime() - beforeNanos;
        return result;
    }

    @Override
    public boolean shouldCheckpoint() {
        return shouldCheckpoint;
    }

    @Override
    public void report(Record metrics) {
        report(metrics, Optional.empty(), OptionalLong.empty());
    }

    @Override
    public void report(Record metrics, Object checkpoint) {
        Objects.requireNonNull(
                checkpoint, "The checkpoint of a report is null: to report without one, call report(metrics)");
        boolean keepsAll = assignment.scope() == Checkpoints.Scope.EVERY_RANK;
        Object state = checkpoint instanceof ComparedState compared ? compared.value() : checkpoint;
        report(
                metrics,
                rank() == 0 || keepsAll
                        ? Optional.of(timeCheckpoint(
                                () -> mobula.put(assignment.format().write(state))))
                        : Optional.empty(),
                checkpoint instanceof ComparedState compared && !keepsAll
                        ? OptionalLong.of(compared.checksum())
                        : OptionalLong.empty());
    }

    private void report(Record metrics, Optional<ObjectRef<byte[]>> value, OptionalLong checksum) {
        long step = iteration + 1L;
        watch.ifPresent(WorkWatch::beforeReport);
        // The other ranks may get the state from rank 0.
        if (rank() == 0
                && !hasRead
                && iteration > 0
                && iteration == assignment.from().step())
            LOG.warn(
                    "Training run {} continues after step {}, but its loop has not read the checkpoint, so its results may be wrong. Start at the worker's iteration with its checkpoint, or report without a checkpoint",
                    layout().run(),
                    iteration);
        long nowNanos = System.nanoTime();
        long collectiveNanos = member.spentNanos();
        long computeNanos = Math.max(0, nowNanos - startNanos - collectiveNanos - checkpointNanos - reportNanos);
        var time = new TimeShares(computeNanos, collectiveNanos, checkpointNanos, reportNanos);
        List<Long> rows = Stream.concat(batchedRows.report().stream(), sharedRows.report().stream())
                .toList();
        boolean mayMove = hasRead && value.isPresent() && new Drains(mobula).wantCheckpoint();
        var report = new RankReport(
                rank(),
                step,
                Objects.requireNonNull(metrics, "The metrics of a report are null"),
                value,
                time,
                rows,
                mayMove,
                checksum);
        waiting = step;
        try {
            shouldCheckpoint = !assignment
                    .mailbox()
                    .<Boolean>callAsync(mailbox -> mailbox.report(report))
                    .get();
        } catch (TaskFailedException e) {
            throw e.cause(CollectiveException.class)
                    .map(cause -> CollectiveException.aborted(
                            "report " + step + " failed at " + assignment.name() + ": " + cause.getMessage()))
                    .orElseThrow(() -> e);
        } catch (ActorException e) {
            throw CollectiveException.aborted(
                    "report " + step + " of " + assignment.name() + " could not be delivered: " + e.detail());
        } finally {
            waiting = 0;
            value.ifPresent(ObjectRef::release);
        }
        reportNanos += System.nanoTime() - nowNanos;
        iteration++;
    }

    /** The number of the report that the loop waits in, if any. */
    OptionalLong waiting() {
        long step = waiting;
        return step == 0 ? OptionalLong.empty() : OptionalLong.of(step);
    }

    @Override
    public Collective collective() {
        return member.collective();
    }
}
