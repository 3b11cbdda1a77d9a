package io.mobula.run.log;

/** The kinds of entries in a run's history. */
public enum StepKind {
    /** A body that runs on a host. */
    TASK,
    /** A body that undoes the effect of a task. Its detail is the path of the scope whose failure caused it. */
    UNDO,
    /** A pause until {@link RunEvent.Step#endMillis}. */
    SLEEP,
    /** A wait for a signal. Its detail is the name of the signal. */
    SIGNAL,
    /** A time, a random number or the outcome of a race, which must be the same when the run is replayed. */
    VALUE,
    /** A time limit around other steps, until {@link RunEvent.Step#endMillis}. */
    LIMIT,
    /** A slot of a pool that is held while other steps run. Its detail describes its {@link PoolTicket} to people. */
    POOL,
    /** A step of a graph that did not run. Its detail says why. */
    SKIPPED;

    /** Whether the entry only surrounds other steps, and has no result of its own. */
    public boolean isGuard() {
        return this == LIMIT || this == POOL;
    }

    public boolean runsOnHost() {
        return this == TASK || this == UNDO;
    }
}
