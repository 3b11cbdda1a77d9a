package io.mobula.tune.state;

import io.mobula.run.log.StoredFingerprint;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.core.Ending;
import io.mobula.tune.core.Phase;
import io.mobula.tune.core.Scores;
import io.mobula.tune.core.TrialState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A trial as the log of its sweep describes it: the sum of its changes. */
public final class SavedTrial<M> {
    public final List<M> reports = new ArrayList<>();
    public final List<Double> scores = new ArrayList<>();
    public SweepEntry.Change last;
    /** The status of the last change, which {@link #reopen} does not alter. */
    TrialStatus savedStatus;

    /** The reports that are not yet loaded into {@link #reports}. */
    final Deque<SweepEntry.Report> unloaded = new ArrayDeque<>(0);
    /** The numbers of the {@linkplain SweepHistory#work works} that have made its results. Empty if they are not known. */
    final List<Integer> ranWith = new ArrayList<>(1);
    /** The fingerprint of the configuration that has made its results. */
    Optional<StoredFingerprint> config = Optional.empty();

    SavedTrial(SweepEntry.Change first) {
        this.last = first;
        this.savedStatus = first.status();
    }

    public static <M> SavedTrial<M> notStarted(int trial) {
        return new SavedTrial<>(new SweepEntry.Change(
                trial,
                TrialStatus.WAITING,
                "",
                new SweepEntry.Counts(0, 0, 0, 0),
                Duration.ZERO,
                List.of(),
                List.of()));
    }

    /** Whether it has a report or has finished. */
    boolean hasResults() {
        return !scores.isEmpty() || isFinished();
    }

    boolean isFinished() {
        return last.status().hasEnded() && last.status() != TrialStatus.CANCELLED;
    }

    /** Pauses the trial if it was unfinished or cancelled when its sweep last stopped. */
    void reopen() {
        if (isFinished()) return;
        last = new SweepEntry.Change(
                last.trial(), TrialStatus.PAUSED, "", last.counts(), last.computed(), last.nodes(), List.of());
    }

    /** Forgets the trial's progress. The number of its tasks stays, because it marks the trial as started. */
    void startOver() {
        reports.clear();
        scores.clear();
        unloaded.clear();
        ranWith.clear();
        config = Optional.empty();
        var counts = new SweepEntry.Counts(Math.max(1, last.counts().tasks()), 0, 0, 0);
        last = new SweepEntry.Change(last.trial(), TrialStatus.PAUSED, "", counts, Duration.ZERO, List.of(), List.of());
    }

    /** @param checkpoint the iteration of the saved checkpoint; 0 if there is none */
    public TrialState state(int checkpoint) {
        Phase phase = new Phase.Ready(Phase.WaitMode.PAUSED);
        for (Ending ending : Ending.values())
            if (TrialRecords.status(ending) == last.status()) phase = new Phase.Ended(ending, last.cause());
        SweepEntry.Counts counts = last.counts();
        return new TrialState(
                phase,
                counts.tasks(),
                counts.failures(),
                counts.losses(),
                counts.rungs(),
                Scores.of(scores.stream().mapToDouble(score -> score).toArray()),
                Math.min(checkpoint, scores.size()), // the last checkpoint of a diverged trial has no score
                last.computed().toNanos(),
                OptionalLong.empty());
    }
}
