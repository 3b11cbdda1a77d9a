package io.mobula.session.host;

import io.mobula.api.Fn;
import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.LostProcess;
import io.mobula.api.spi.MapBatch;
import io.mobula.api.spi.PrintableError;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.Stacks;
import io.mobula.api.spi.rule.RetryRule;
import io.mobula.api.spi.system.Sigterm;
import io.mobula.session.RunningTask;
import io.mobula.session.error.OutOfMemory;
import io.mobula.session.error.RemoteCauses;
import io.mobula.session.map.BatchSize;
import io.mobula.session.map.PackedValues;
import io.mobula.wire.value.Isolation;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Runs one batch of a map in the task of this thread, so that no result depends on the other items of the batch. */
public final class BatchRun {
    private final RunningTask task = Objects.requireNonNull(RunningTask.current());
    private final Isolation isolation = task.runtime().payloads().isolation();
    private final MapBatch batch;
    private final Fn<@Nullable Object, ?> function;
    private final PackedValues results = new PackedValues();
    private long resultBytes;

    private BatchRun(MapBatch batch) {
        this.batch = batch;
        this.function = batch.function().get();
    }

    public static MapBatch.Answer run(MapBatch batch) throws Exception {
        var items = new PackedValues(batch.items().get());
        long beginNanos = System.nanoTime();
        return new BatchRun(batch).answer(items, beginNanos);
    }

    private MapBatch.Answer answer(List<@Nullable Object> items, long beginNanos) throws Exception {
        Body body = Body.of(function);
        long[] checksums = checksums(body);
        long readyNanos = System.nanoTime();
        long setupNanos = readyNanos - beginNanos;
        Optional<MapBatch.Failure> failure = Optional.empty();
        try {
            applyUntil(readyNanos + BatchSize.maxNanos(setupNanos), items);
        } catch (Exception | Error thrown) {
            if (endsTask(thrown) || OutOfMemory.mayHaveHarmed(thrown)) throw thrown;
            failure = Optional.of(new MapBatch.Failure(task.node(), task.attempt(), sendable(thrown)));
        }
        long itemNanos = System.nanoTime() - readyNanos;
        if (!results.isEmpty()) checkUnchanged(body, checksums);
        return new MapBatch.Answer(results.pack(), resultBytes, itemNanos, setupNanos, failure);
    }

    private void applyUntil(long endNanos, List<@Nullable Object> items) throws Exception {
        boolean retries = batch.retry().times() > 0;
        for (Object item : items) {
            if (task.isCancelled()) throw new InterruptedException();
            Object returned = retries ? applyWithRetries(item) : function.apply(item);
            resultBytes += isolation.estimateBytes(returned);
            results.add(isolation.copy(returned)); // the function may reuse the object
            if (resultBytes >= batch.maxBytes() || System.nanoTime() - endNanos >= 0) return;
        }
    }

    private @Nullable Object applyWithRetries(@Nullable Object item) throws Exception {
        RetryRule rule = batch.retry();
        long beginNanos = System.nanoTime();
        for (int attempt = 1; ; attempt++) {
            task.setRetriesOfItem(attempt - 1);
            try {
                return function.apply(isolation.copy(item));
            } catch (Exception | Error thrown) {
                long pauseNanos =
                        rule.pauseNanos(attempt, ThreadLocalRandom.current().nextDouble());
                if (endsTask(thrown)
                        || !rule.appliesTo(RetryRule.typesOf(thrown))
                        || !rule.allows(attempt, System.nanoTime() - beginNanos, pauseNanos)) throw thrown;
                pause(pauseNanos);
            }
        }
    }

    private void pause(long nanos) throws InterruptedException {
        task.blocked();
        try {
            Thread.sleep(Duration.ofNanos(nanos));
        } finally {
            task.resumed();
        }
    }

    /** Whether the item is not to blame. {@link Invoker} handles these cases. */
    private boolean endsTask(Throwable thrown) {
        return task.isCancelled()
                || task.endedFor(thrown).isPresent()
                || Sigterm.loss().isPresent()
                || LostProcess.in(PrintableError.of(thrown)).isPresent();
    }

    private Throwable sendable(Throwable thrown) {
        Throwable told = SecretMask.ofProcess().apply(Stacks.trim(PrintableError.of(thrown)));
        try {
            return (Throwable) Objects.requireNonNull(isolation.copy(told));
        } catch (RuntimeException | Error unshippable) { // the exception's own code runs while it is copied
            return RemoteCauses.of(told);
        }
    }

    private long[] checksums(Body body) {
        @Nullable Object[] held = body.held();
        var checksums = new long[held.length];
        for (int i = 0; i < held.length; i++) checksums[i] = isolation.checksum(held[i]);
        return checksums;
    }

    private void checkUnchanged(Body body, long[] before) {
        int changed = Arrays.mismatch(before, checksums(body));
        if (changed < 0) return;
        throw new CaptureException(
                ErrorCode.CAPTURE_CHANGED,
                "%s has changed the %s that it captures. Each batch of a map has its own copy, so the results would depend on the sizes of the batches. Create the object inside the function, or return the change. If its class has a cache, make that field transient"
                        .formatted(
                                body.facts().title(),
                                Objects.requireNonNull(body.held()[changed])
                                        .getClass()
                                        .getTypeName()),
                null);
    }
}
