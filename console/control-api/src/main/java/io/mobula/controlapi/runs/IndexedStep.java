package io.mobula.controlapi.runs;

import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A step without its result, its stack traces and its output. Those are read from the journal's records when needed.
 * Only the answer of an approval is kept.
 *
 * @param name the path without numbers
 * @param attempts the latest ones, also those before a retry of the run; never empty
 * @param records the records in which the step's events lie
 * @param resultBytes the size of the result, if the step has succeeded
 * @param attemptLimit known once an attempt has failed, unless the step may be retried without limit
 */
record IndexedStep(
        String name,
        StepHistory history,
        List<Attempt> attempts,
        Records records,
        long resultBytes,
        OptionalInt attemptLimit) {
    static final int MOST_ATTEMPTS = 100;
    /** Stands for a time that has not come, or was not recorded. */
    static final long NEVER = Long.MAX_VALUE;

    /** The indexes of the first and the last of some records. */
    record Records(int first, int last) {}

    /** @param endRecord the record with the attempt's result or failure, if it has ended */
    record Attempt(
            RunEvent.Began began,
            String node,
            long runningMillis,
            long endedMillis,
            boolean failed,
            int endRecord,
            Optional<RunEvent.Usage> usage) {
        static Attempt of(RunEvent.Began began) {
            return new Attempt(began, "", NEVER, NEVER, false, 0, Optional.empty());
        }

        Attempt with(RunEvent.Usage used) {
            return new Attempt(began, node, runningMillis, endedMillis, failed, endRecord, Optional.of(used));
        }

        boolean hasEnded() {
            return endedMillis != NEVER;
        }
    }

    static IndexedStep of(String name, RunEvent.Began began, int record) {
        return new IndexedStep(
                name,
                StepHistory.of(began),
                List.of(Attempt.of(began)),
                new Records(record, record),
                0,
                OptionalInt.empty());
    }

    String path() {
        return history.path();
    }

    IndexedStep after(RunEvent event, int record) {
        Attempt open = attempts.getLast();
        var all = new ArrayList<>(attempts);
        long bytes = resultBytes;
        OptionalInt limit = attemptLimit;
        switch (event) {
            case RunEvent.Began began -> {
                all.add(Attempt.of(began));
                if (all.size() > MOST_ATTEMPTS) all.removeFirst();
            }
            case RunEvent.Running running
            when history.isOpen() ->
                all.set(
                        all.size() - 1,
                        new Attempt(
                                open.began(),
                                running.node().intern(),
                                running.atMillis(),
                                NEVER,
                                false,
                                0,
                                Optional.empty()));
            case RunEvent.Usage usage -> all.set(all.size() - 1, open.with(usage));
            case RunEvent.AttemptLimit most -> limit = OptionalInt.of(most.attempts());
            case RunEvent.Succeeded end -> {
                all.set(all.size() - 1, ended(open, end.atMillis(), false, record));
                bytes = end.value().sizeBytes();
            }
            case RunEvent.Failed end -> {
                Failure.Reason reason = end.failure().reason();
                // A step that is cancelled between two attempts gets a second failure.
                if (!open.hasEnded())
                    all.set(all.size() - 1, ended(open, end.atMillis(), reason != Failure.Reason.CANCELLED, record));
            }
            default -> {}
        }
        boolean isAnswer =
                event instanceof RunEvent.Succeeded end && Approvals.mayBeAnswer(history.kind(), end.value());
        return new IndexedStep(
                name,
                history.after(isAnswer ? event : withoutValues(event, path())),
                List.copyOf(all),
                new Records(records.first(), record),
                bytes,
                limit);
    }

    /** @param path equal to the event's path; the events of a step then share one string */
    static RunEvent withoutValues(RunEvent event, String path) {
        return switch (event) {
            case RunEvent.Running running ->
                new RunEvent.Running(path, running.node().intern(), running.atMillis());
            case RunEvent.Succeeded end -> new RunEvent.Succeeded(path, Value.NOTHING, end.cached(), end.atMillis());
            case RunEvent.Failed end -> {
                String message = ErrorLines.abridge(OwnFailures.message(end.failure()));
                Failure.Thrown exit = end.failure()
                        .thrown()
                        .exit()
                        .map(Failure.Thrown.NONE::with)
                        .orElse(Failure.Thrown.NONE);
                yield new RunEvent.Failed(
                        path,
                        new Failure(path, end.failure().reason(), message, exit),
                        end.retryAtMillis(),
                        end.atMillis());
            }
            default -> event;
        };
    }

    private static Attempt ended(Attempt open, long atMillis, boolean failed, int record) {
        return new Attempt(open.began(), open.node(), open.runningMillis(), atMillis, failed, record, open.usage());
    }
}
