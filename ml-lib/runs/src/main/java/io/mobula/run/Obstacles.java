package io.mobula.run;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.run.log.DeciderStarts;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the reasons for a standstill that no decider can write into a run's summary: the journal's disk is full, or the
 * decider is gone or keeps dying. Thread safety: any thread.
 */
final class Obstacles {
    /** A finding is reused for this long, and younger runs are not examined, so that a busy client pays little. */
    private static final long INTERVAL_MILLIS = 5_000;

    private static final int SUSPICIOUS_STARTS = 5;

    enum Kind {
        DISK_FULL,
        NO_DECIDER,
        DECIDER_KEEPS_DYING
    }

    /** A reason why runs do not move, with its text for users. */
    record Obstacle(Kind kind, String text) {}

    private record Finding(long atMillis, Optional<Obstacle> obstacle) {}

    private final RunStore store;
    private final Deciders deciders;
    private final Map<String, Finding> ofProgram = new HashMap<>();

    Obstacles(RunStore store, Deciders deciders) {
        this.store = store;
        this.deciders = deciders;
    }

    /** Empty if nothing is in the run's way. */
    Optional<Obstacle> of(RunSummary run, long nowMillis) {
        if (run.state().hasEnded() || AttachedRuns.isAttached(run) || isRecent(run.changedMillis(), nowMillis))
            return Optional.empty();
        synchronized (this) {
            ofProgram.values().removeIf(finding -> !isRecent(finding.atMillis(), nowMillis));
            return ofProgram
                    .computeIfAbsent(run.program(), program -> new Finding(nowMillis, examine(program, nowMillis)))
                    .obstacle();
        }
    }

    private Optional<Obstacle> examine(String program, long nowMillis) {
        try {
            store.checkRoom();
        } catch (ObjectStoreFullException full) {
            return Optional.of(new Obstacle(Kind.DISK_FULL, "waits for disk space. " + full.detail()));
        } catch (ConnectionException refused) {
            if (refused.code() != ErrorCode.ACCESS_DENIED) throw refused;
            return Optional.empty(); // a viewer may neither try a write nor look for the decider
        }
        if (!(deciders instanceof Deciders.OnCluster cluster)) return Optional.empty();
        if (cluster.isGone(program))
            return Optional.of(new Obstacle(
                    Kind.NO_DECIDER,
                    "its decider has ended and was not restarted; `mobula actors --all` says why."
                            + " `mobula runs resume` starts a new one"));
        int starts = DeciderStarts.read(store.journal(), program).recent(nowMillis);
        if (starts < SUSPICIOUS_STARTS) return Optional.empty();
        return Optional.of(new Obstacle(
                Kind.DECIDER_KEEPS_DYING,
                "its decider was started " + starts + " times in a row; `mobula events` says why it ended."
                        + " If the code between the steps of a run ends its process, kill that run"));
    }

    private static boolean isRecent(long millis, long nowMillis) {
        return Math.abs(nowMillis - millis) < INTERVAL_MILLIS;
    }
}
