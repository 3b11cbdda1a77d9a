package io.mobula.run.reuse;

import io.mobula.api.spi.ThisProgram;

/** Resets the libraries' static fields between two jobs of one JVM. */
public final class JobEnd {
    private JobEnd() {}

    /** Call it from a static initialiser. The reset runs after each job, when the job's tasks and actors have ended. */
    public static void always(Runnable reset) {
        try {
            ThisProgram.resetAtEachEnd(reset);
        } catch (LinkageError nodeOfEarlierRelease) {
            // Such a node loads the libraries for each job.
        }
    }
}
