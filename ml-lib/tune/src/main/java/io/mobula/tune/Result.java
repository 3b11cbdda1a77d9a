package io.mobula.tune;

import io.mobula.tune.export.CheckpointFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The result of one trial. During a sweep, its current state.
 *
 * @param id the name of the trial, such as {@code trial-07}
 * @param config the configuration that the trial uses
 * @param reports the reported metrics, one for each iteration
 * @param value the value of the objective in the last report; empty before the first report. {@link Results#best()} has the mean of the repeats here
 * @param attempts the number of attempts: 1, plus the number of restarts after a failure
 * @param nodes the ids of the nodes on which the trial ran, the latest last. There is one for each attempt and for each continuation after a pause
 * @param computed the total time that the trial has run, without the time that it waited for other trials
 * @param cause why the trial failed or was cancelled; otherwise empty
 * @param held the latest checkpoint, if it is still stored. Mobula stores the checkpoints of unfinished trials and of the best finished ones, see {@link Tuner#keepCheckpoints}. It is an {@link EarlierCheckpoint} if the trial has ended with another value than it had at that checkpoint
 */
public record Result<C, M>(
        String id,
        TrialStatus status,
        C config,
        List<M> reports,
        OptionalDouble value,
        int attempts,
        List<String> nodes,
        Duration computed,
        String cause,
        Optional<Object> held) {
    public Result {
        reports = List.copyOf(reports);
        nodes = List.copyOf(nodes);
    }

    /** Returns the metrics of the last report. Throws {@code NoSuchElementException} if the trial has not reported. */
    public M last() {
        if (reports.isEmpty()) throw new NoSuchElementException(id + " is " + status.word() + " and has not reported");
        return reports.getLast();
    }

    /**
     * Returns the checkpoint that belongs to the trial's value, if it is still stored ({@link #held}).
     *
     * <p>Failure: {@code ClassCastException} if it has another type. {@code NoSuchElementException} if the trial has only an {@link EarlierCheckpoint}, unless that is the type.
     */
    public <S> Optional<S> checkpoint(Class<S> type) {
        if (type != EarlierCheckpoint.class && held.orElse(null) instanceof EarlierCheckpoint earlier)
            throw new NoSuchElementException(
                    "%s has its value from report %d, but its checkpoint from report %d. Save a checkpoint with the last report, or with Trial.addCheckpoint. checkpoint(EarlierCheckpoint.class) gives the earlier one"
                            .formatted(id, reports.size(), earlier.report()));
        return held.map(type::cast);
    }

    /**
     * Writes the {@link #checkpoint} to a file, which {@link #loadCheckpoint} reads. A {@code byte[]} is written as it is, so that the library that made it can open the file. Other values are written like the checkpoints of training runs.
     *
     * <p>Failure: {@code NoSuchElementException} if the checkpoint is not stored, or is an earlier one.
     */
    public void saveCheckpoint(Path file) throws IOException {
        CheckpointFiles.write(
                checkpoint(Object.class)
                        .orElseThrow(
                                () -> new NoSuchElementException(
                                        id
                                                + " has no stored checkpoint. Call report(metrics, checkpoint) in the trial, and raise keepCheckpoints (default 1) if it is not the best")),
                file);
    }

    /** Reads a file that {@link #saveCheckpoint} has written. The file names the classes to create, so read only files that you trust. */
    public static <S> S loadCheckpoint(Path file, Class<S> type) throws IOException {
        return CheckpointFiles.read(file, type);
    }

    /** Whether this trial can be the best of its sweep: it has reported, and it has not failed. */
    public boolean counts() {
        return value.isPresent() && !status.isFailure();
    }
}
