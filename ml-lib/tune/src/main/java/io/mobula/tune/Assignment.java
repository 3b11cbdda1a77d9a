package io.mobula.tune;

import io.mobula.api.resource.Resources;
import io.mobula.api.spi.AddedField;
import io.mobula.run.reads.WorkTexts;
import io.mobula.tune.exec.TaskId;
import io.mobula.tune.state.Checkpoint;
import java.util.Optional;

/**
 * The work of one task: which trial it runs, and the checkpoint from which it continues.
 *
 * @param id the name of the trial, such as {@code trial-07}
 * @param trial the number of the trial
 * @param repeat the number of the trial among those with its configuration, from 0
 * @param run the number of this task among those of the trial, from 1
 * @param attempt the number of the attempt, from 1; grows after failures, not after pauses
 * @param furtherThreads the whole CPUs that the task reserves beyond the first
 * @param group empty if the task runs the trainable itself
 * @param watched the texts of the trainable, if the sweep asks which files the task uses
 */
record Assignment(
        String id,
        int trial,
        int repeat,
        int run,
        int attempt,
        TrialCheckpoint checkpoint,
        @AddedField int furtherThreads,
        @AddedField Optional<TrialGroup> group,
        @AddedField Optional<WorkTexts> watched) {
    Assignment(String id, int trial, int repeat, int run, int attempt, TrialCheckpoint checkpoint) {
        this(id, trial, repeat, run, attempt, checkpoint, 0, Optional.empty());
    }

    Assignment(
            String id,
            int trial,
            int repeat,
            int run,
            int attempt,
            TrialCheckpoint checkpoint,
            int furtherThreads,
            Optional<TrialGroup> group) {
        this(id, trial, repeat, run, attempt, checkpoint, furtherThreads, group, Optional.empty());
    }

    Assignment(TaskId task, String id, int repeat, int attempt, Optional<Checkpoint> from) {
        this(
                id,
                task.trial(),
                repeat,
                task.run(),
                attempt,
                from.isEmpty()
                        ? new TrialCheckpoint.None()
                        : new TrialCheckpoint.State(
                                from.get().iteration(), from.get().value()));
    }

    Assignment reserving(Resources resources, Optional<TrialGroup> workers, Optional<WorkTexts> texts) {
        int further = Math.max(0, (int) resources.amount(Resources.CPU) - 1);
        return new Assignment(id, trial, repeat, run, attempt, checkpoint, further, workers, texts);
    }

    TaskId task() {
        return new TaskId(trial, run);
    }

    /** The number of iterations that the checkpoint contains; 0 without a checkpoint. */
    int iteration() {
        return switch (checkpoint) {
            case TrialCheckpoint.None() -> 0;
            case TrialCheckpoint.State(int iteration, var _) -> iteration;
        };
    }
}
