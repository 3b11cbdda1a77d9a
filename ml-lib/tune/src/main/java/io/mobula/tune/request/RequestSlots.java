package io.mobula.tune.request;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.run.AttachedRuns;
import io.mobula.run.UnsavedRuns;
import io.mobula.run.host.Threads;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Values;
import io.mobula.run.record.RecordJournal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries requests to a saved sweep through slots of its run, so the sender need not reach the sweep's process. One
 * transaction saves the effect of a request and replaces the request by its answer. So a request has its effect at most
 * once, also if that process dies.
 */
public record RequestSlots(RunData data, Values values) {

    private static final String REQUEST = "request/";
    private static final String ANSWER = "answer/";

    /** Each request rewrites this slot, so that the sweep has a single stream to watch. */
    private static final String NEWS = "requests";

    /** Longer than the restart of a sweep on another node, and shorter than the control API's limit for an operation. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(90);

    private static final long POLL_MILLIS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(RequestSlots.class);

    /** Sends a request and waits for its answer. */
    public SweepAnswer send(AttachedRuns runs, SweepRequest request) {

        Optional<SweepAnswer> refusal = whyUnanswered(runs);
        if (refusal.isPresent()) return refusal.get();
        String name = System.currentTimeMillis() + "-" + UUID.randomUUID();
        var sending = new Transaction();
        put(sending, REQUEST + name, request);
        put(sending, NEWS, name);
        journal().commit(sending);
        try {
            return await(runs, ANSWER + name);
        } finally {
            var removal = new Transaction();
            data.remove(removal, REQUEST + name);
            data.remove(removal, ANSWER + name);
            journal().commit(removal);
        }
    }

    private SweepAnswer await(AttachedRuns runs, String slot) {
        for (long startNanos = System.nanoTime(); System.nanoTime() - startNanos < MAX_WAIT.toNanos(); ) {
            journal()
                    .changed(data.log() + slot, Journal.ABSENT)
                    .thenApply(_ -> true)
                    .completeOnTimeout(false, POLL_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
            // The state is read first, because a sweep may answer and end between the two reads.
            Optional<SweepAnswer> refusal = whyUnanswered(runs);
            Optional<SweepAnswer> answer =
                    get(slot).map(SweepAnswer.class::cast).or(() -> refusal);
            if (answer.isPresent()) return answer.get();
            if (Thread.currentThread().isInterrupted())
                throw new WaitInterruptedException(
                        ErrorCode.WAIT_INTERRUPTED, "The wait for sweep " + data.id() + " was interrupted", null);
        }
        return conflict("has not answered in " + MAX_WAIT.toSeconds()
                + " s, but may still carry the request out. Look at its trials before you send it again");
    }

    /** Empty while a process runs the sweep. */
    private Optional<SweepAnswer> whyUnanswered(AttachedRuns runs) {
        RunSummary run =
                runs.store().find(data.id()).map(RunStore.Stored::summary).orElse(null);
        if (run == null) return Optional.of(conflict("was deleted"));
        if (UnsavedRuns.isUnsaved(run))
            return Optional.of(conflict("takes requests only from its own program. Start it with resume()"));
        if (runs.isExecuted(run)) return Optional.empty();
        boolean isOver = run.state().hasEnded() && run.state() != RunSummary.State.FAILED;
        return Optional.of(
                isOver
                        ? SweepAnswer.ended(data.id())
                        : conflict("is not running. `mobula runs show " + data.id() + "` tells why"));
    }

    private SweepAnswer conflict(String problem) {
        return new SweepAnswer.Conflict("Sweep " + data.id() + " " + problem);
    }

    /** Runs the action on another thread whenever requests may be waiting, for as long as the condition holds. */
    public void watch(BooleanSupplier isOpen, Runnable action) {
        Threads.start(() -> {
            long seen = Journal.ABSENT;
            while (isOpen.getAsBoolean()) {
                try {
                    long version = journal().version(data.log() + NEWS);
                    if (version != seen) action.run();
                    seen = version;
                    journal().changed(data.log() + NEWS, seen).join();
                } catch (RuntimeException unavailable) {
                    LOG.debug("Could not read the requests to run {}", data.id(), unavailable);
                    Threads.pause(POLL_MILLIS);
                }
            }
        });
    }

    /** The names of the requests without an answer, the oldest first. */
    public List<String> waiting() {
        return data.slots(REQUEST);
    }

    /** Empty if the sender has given up. */
    public Optional<SweepRequest> read(String name) {
        return get(REQUEST + name).map(SweepRequest.class::cast);
    }

    public void answer(Transaction change, String name, SweepAnswer answer) {
        data.remove(change, REQUEST + name);
        put(change, ANSWER + name, answer);
    }

    private void put(Transaction change, String slot, Object value) {
        data.put(change, slot, new RunData.OneValue(values.save(value, "a request to sweep " + data.id())));
    }

    private Optional<Object> get(String slot) {
        return data.get(slot, RunData.OneValue.class).map(saved -> values.load(saved.value()));
    }

    private RecordJournal journal() {
        return RecordJournal.of(data.storage());
    }
}
