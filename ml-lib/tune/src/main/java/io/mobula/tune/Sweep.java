package io.mobula.tune;

import io.mobula.api.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A sweep that was started with {@link Tuner#start} or found with {@link Tuner#find}. It runs until it has its results or, unless it is detached, until the {@code Mobula} session that started it is closed.
 *
 * <p>Thread safety: all methods from any thread.
 *
 * @param <C> the configuration record
 * @param <M> the metrics record
 */
public interface Sweep<C, M> {
    /** The name of the sweep. */
    String name();

    /** Returns the current state of all trials, in the order of their numbers. */
    List<Result<C, M>> soFar();

    /** Whether the sweep has ended, or is paused because its program has. Then {@link #results} does not block. */
    boolean isDone();

    /**
     * Waits for the end of the sweep and returns its results.
     *
     * <p>Failure: {@link SweepException} if all trials failed or the session was closed. {@code WaitInterruptedException} if this thread is interrupted; the sweep then continues. If no trial could be started, the reason is thrown, such as
     * {@code CaptureException}.
     */
    @CanIgnoreReturnValue
    Results<C, M> results();

    /** Like {@link #results}, and shows the progress as {@link Tuner#fit} does. An interrupt of this thread stops the sweep if it was started by this program and is not detached. */
    @CanIgnoreReturnValue
    default Results<C, M> watch(Display display) {
        return results();
    }

    /** Ends the sweep early and cancels its unfinished trials. Does not wait; {@link #results} then returns the results so far. */
    void stop();

    /**
     * Gives the running sweep one more trial, which starts ahead of those that wait. In an {@linkplain SearchSpace#open open space}, the search chooses the values that the map lacks.
     *
     * <p>Failure: {@code IllegalArgumentException} if the configuration is outside the space. {@code IllegalStateException} if the sweep is not running.
     *
     * @return the id of the trial
     */
    @CanIgnoreReturnValue
    default String add(C config) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement add");
    }

    /**
     * Copies the files that a trial has left in its {@linkplain Trial#folder folder}, and returns their new paths. A file with other contents is first renamed to {@code NAME.~1~}.
     *
     * @param trial the {@linkplain Result#id id} of the trial
     */
    @CanIgnoreReturnValue
    default List<Path> copyFiles(String trial, Path folder) throws IOException {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement copyFiles");
    }

    /** Starts the next trial of a sweep {@linkplain Tuner#start(io.mobula.api.Mobula, String) without a trainable}. Empty if no trial is left. */
    default Optional<AskedTrial<C, M>> ask() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement ask");
    }

    /** Finds an unfinished trial that any program has got from {@link #ask}. */
    default AskedTrial<C, M> asked(int number) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement asked");
    }
}
