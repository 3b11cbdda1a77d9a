package io.mobula.tune.setup;

import io.mobula.api.TaskBuilder;
import io.mobula.tune.Trainable;

/** A trainable with work that is done once for each start of a sweep, before any trial. */
public interface PreparedTrainable<C, M> extends Trainable<C, M> {
    enum Start {
        NEW,
        /** Trials of the saved sweep have started before. Some may still run, and hold all resources. */
        CONTINUED
    }

    /**
     * Returns the trainable that the trials run. An exception ends the start of the sweep.
     *
     * @param tasks submits tasks with the resources of a trial; in a continued sweep only with its labels
     */
    Trainable<C, M> prepare(String sweep, Start start, TaskBuilder tasks);
}
