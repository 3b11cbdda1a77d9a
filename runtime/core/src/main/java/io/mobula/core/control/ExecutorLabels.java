package io.mobula.core.control;

import io.mobula.core.message.Demand;
import io.mobula.core.message.Selector;

/** The label of a node that runs the tasks and actors of each job in a separate process. Embedded and simulated nodes lack it. */
public final class ExecutorLabels {
    private static final String LABEL = "executor";

    private ExecutorLabels() {}

    /** The label resource of a node with a separate executor for each job. */
    public static final String PER_JOB = Selector.label(LABEL, "per-job");

    public static boolean areOn(Demand capacity) {
        return capacity.units(PER_JOB) > 0;
    }
}
