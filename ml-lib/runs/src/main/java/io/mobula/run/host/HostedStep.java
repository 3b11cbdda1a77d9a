package io.mobula.run.host;

import io.mobula.api.ObjectRef;
import io.mobula.api.Outcome;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.error.PlacementException;
import io.mobula.api.spi.LostProcess;
import io.mobula.api.spi.MaskedStream;
import io.mobula.api.spi.PrintableError;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Tracer;
import io.mobula.api.spi.system.OutputTap;
import io.mobula.api.spi.system.Sigterm;
import io.mobula.run.core.AttemptId;
import io.mobula.run.core.Wait;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.StepReads;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.run.partition.StoredPartition;
import io.mobula.run.reads.ReadTracker;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One launch of an attempt at its host. All but {@link #run} is used under the host's lock. */
final class HostedStep {
    /** An interrupted body that has not ended after this time is given up; the runtime ends its process. */
    private static final long GRACE_MILLIS = 10_000;
    /** The time after which a body is reported as running. Shorter bodies need no journal record for that. */
    private static final long ANNOUNCE_MILLIS = 300;

    private static final long SAVE_RETRY_MILLIS = 5_000;
    private static final int MOST_CAUSES = 100;

    final AttemptId id;
    private final Work work;
    private final StepOutput output = new StepOutput();
    final ObjectRef<Void> task;
    private OptionalLong beganMillis = OptionalLong.empty();
    private boolean announced;
    private volatile List<ArtifactUse> artifacts = List.of();
    private volatile StepReports assets = StepReports.NONE;
    private volatile StepReads reads = StepReads.NONE;
    private volatile Optional<ThreadUsage> usage = Optional.empty();
    /** The reason for the interrupt; null until the body is stopped. */
    private volatile @Nullable Failure stopped;

    private long stoppedMillis;
    private volatile @Nullable Thread thread;
    private volatile @Nullable ArtifactTracker running;
    private volatile boolean isCalledOff;

    /** Null unless the result waits for disk space. */
    volatile Wait.@Nullable ForDisk unsaved;

    HostedStep(AttemptId id, Work work, ObjectRef<Void> task) {
        this.id = id;
        this.work = work;
        this.task = task;
    }

    void begin(long nowMillis) {
        beganMillis = OptionalLong.of(nowMillis);
    }

    boolean hasBegun() {
        return beganMillis.isPresent();
    }

    /** The failure of a step that can never begin, because it needs more than its project's quota. */
    Optional<Failure> refusal() {
        if (!hasBegun()
                && task.state() == Future.State.FAILED
                && task.outcome() instanceof Outcome.Failure<Void>(PlacementException error)
                && "quota".equals(error.context().get("limit")))
            return Optional.of(Failure.ofRefusal(id.path(), String.valueOf(error.getMessage())));
        return Optional.empty();
    }

    /** Runs the body on this thread and saves its result. Reports a failure and then rethrows it, so that the task fails too. */
    void run(RunStorage storage, RecordRoom room, Tracer tracer, Consumer<Ending> ended) throws Exception {
        thread = Thread.currentThread();
        var values = Values.waitingForNodes(storage, work.program().getClassLoader());
        var masked = new MaskedStream(output);
        var tracker =
                new ArtifactTracker(id, values, work.partitions(), work.demand().amounts(), masked);
        running = tracker;
        if (isCalledOff) tracker.callOff();
        Optional<ThreadUsage> before = ThreadUsage.soFar();
        try {
            Object value = OutputTap.call(masked, () -> {
                try (masked) {
                    return StepTimeout.call(
                            work.timeout(),
                            () -> work.trace().isEmpty()
                                    ? runBody(tracker)
                                    : work.trace().get().run(tracer, id, work.label(), () -> runBody(tracker)));
                } catch (Exception | Error unchanged) {
                    throw unchanged;
                } catch (Throwable other) {
                    throw new ExecutionException(other);
                } finally {
                    usage = before.flatMap(start -> ThreadUsage.soFar().map(end -> end.since(start)));
                    Thread.interrupted(); // an interrupt must not keep the result from being saved
                }
            });
            artifacts = tracker.uses();
            assets = tracker.reports();
            ended.accept(new Ending.Succeeded(save(values, room, value)));
        } catch (Exception | Error thrown) {
            artifacts = tracker.usesAfterFailure();
            ended.accept(new Ending.Failed(Sigterm.loss()
                    .or(() -> LostProcess.in(thrown))
                    .map(why -> Failure.ofLostChild(id.path(), why))
                    .orElseGet(() -> values.failure(id.path(), thrown))));
            if (thrown instanceof OutOfMemoryError) throw thrown;
            Failure why = stopped;
            if (why != null && why.reason() == Failure.Reason.CANCELLED) return;
            // The runtime would end this process, with its other steps, for an error that the body has survived.
            Throwable printable = PrintableError.of(thrown);
            if (isCausedByOutOfMemory(printable)) throw new ExecutionException(printable.toString(), null);
            throw thrown;
        }
    }

    private @Nullable Object runBody(ArtifactTracker tracker) throws Throwable {
        Optional<String> partition = work.partitions().own().map(StoredPartition::key);
        try (var files = new ReadTracker(work.reads(), tracker.values(), partition)) {
            Object value = files.call(() -> tracker.run(work.body()));
            reads = files.soFar();
            return value;
        }
    }

    private static boolean isCausedByOutOfMemory(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .anyMatch(OutOfMemoryError.class::isInstance);
    }

    /** Waits for room on the disk, because the body has had its effect and must not run again. */
    private Value save(Values values, RecordRoom room, @Nullable Object value) {
        while (true) {
            try {
                Value saved = values.save(value, "the result of step " + id.path());
                room.require(saved);
                return saved;
            } catch (ObjectStoreFullException full) {
                if (stopped != null) throw full;
                unsaved = new Wait.ForDisk(id.path(), full.detail());
                Threads.pause(SAVE_RETRY_MILLIS);
            }
        }
    }

    /** Stops the body, and also the work that it has started outside this process. */
    void callOff(Failure why, long nowMillis) {
        isCalledOff = true;
        ArtifactTracker tracker = running;
        if (tracker != null) tracker.callOff();
        stop(why, nowMillis);
    }

    void stop(Failure why, long nowMillis) {
        if (stopped != null) return;
        stopped = why;
        stoppedMillis = nowMillis;
        Threads.start(task::cancel);
    }

    /** Interrupts a body that has reached its timeout. Returns the reason if it has ignored an interrupt for too long. */
    Optional<Failure> check(long nowMillis) {
        work.timeout()
                .filter(limit -> hasBegun() && nowMillis - beganMillis.getAsLong() >= limit.toMillis())
                .ifPresent(limit -> callOff(Failure.timedOut(id.path(), limit), nowMillis));
        // The slots of a step stay taken until the processes of its command are gone.
        if (stopped != null && thread != null && ProcessGroup.isEnding(thread)) stoppedMillis = nowMillis;
        return Optional.ofNullable(stopped).filter(_ -> nowMillis - stoppedMillis >= GRACE_MILLIS);
    }

    /** The new output of a running body; empty if the decider knows all that there is to know. */
    Optional<String> progress(long nowMillis) {
        if (!hasBegun() || nowMillis - beganMillis.getAsLong() < ANNOUNCE_MILLIS) return Optional.empty();
        String lines = output.takeLines();
        boolean isNews = !announced || !lines.isEmpty();
        announced = true;
        return isNews ? Optional.of(lines) : Optional.empty();
    }

    /**
     * The result to report for the attempt. A stopped body counts as failed, unless it returned a value in spite of a
     * cancel: then it has had its effect.
     */
    Result result(Ending ending) {
        Ending counted =
                stopped == null || (ending instanceof Ending.Succeeded && stopped.reason() == Failure.Reason.CANCELLED)
                        ? ending
                        : new Ending.Failed(stopped);
        return new Result(counted, output.takeRest(), artifacts, usage.filter(_ -> announced), assets, reads);
    }
}
