package io.mobula.notification.exec;

import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepPaths;
import io.mobula.run.record.RecordJournal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Follows the log of one run, and finds the failed attempts after which a task or a block is tried again. */
final class FailedAttempts {
    /** @param began tells the attempt from all others of its run */
    record Attempt(RunEvent.Began began, String step, long failedMillis, String detail) {}

    private final LogTail log;
    private final Map<String, RunEvent.Began> underWay = new HashMap<>();
    /** A block records no failure of its own, so its message names this one if it is within the block. */
    private Optional<RunEvent.Failed> lastFailure = Optional.empty();

    FailedAttempts(RecordJournal journal, String run) {
        this.log = new LogTail(journal, run);
    }

    /** Passes an attempt again if a loop has replaced the log. */
    void follow(long logVersion, Consumer<Attempt> found) {
        log.follow(logVersion, underWay::clear, event -> {
            if (event instanceof RunEvent.Began began) {
                if (StepPaths.isRetryPause(began.path())) found.accept(ofBlock(began));
                else underWay.put(began.path(), began);
            } else if (event instanceof RunEvent.Failed failed) {
                RunEvent.Began began = underWay.remove(failed.path());
                if (began != null && failed.retryAtMillis().isPresent()) found.accept(ofTask(began, failed));
                else if (failed.failure().reason() != Failure.Reason.CANCELLED) lastFailure = Optional.of(failed);
            } else if (event instanceof RunEvent.Succeeded) {
                underWay.remove(event.path());
            }
        });
    }

    private static Attempt ofTask(RunEvent.Began began, RunEvent.Failed failed) {
        String detail =
                describe("Attempt " + began.attempt(), failed.retryAtMillis().orElseThrow());
        return new Attempt(
                began,
                began.path(),
                failed.atMillis(),
                detail + " " + failed.failure().message());
    }

    private Attempt ofBlock(RunEvent.Began pause) {
        String block = StepPaths.owner(pause.path());
        String cause = lastFailure
                .filter(failed -> StepPaths.isWithin(failed.path(), block))
                .map(failed -> " In " + failed.failure().describe())
                .orElse("");
        return new Attempt(
                pause,
                block,
                pause.atMillis(),
                describe("An attempt", pause.step().endMillis().orElseThrow()) + cause);
    }

    private static String describe(String attempt, long nextMillis) {
        return attempt + " has failed, and the next is due at "
                + Instant.ofEpochMilli(nextMillis).truncatedTo(ChronoUnit.SECONDS) + ".";
    }
}
