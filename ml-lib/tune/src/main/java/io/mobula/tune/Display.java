package io.mobula.tune;

/** The progress display of {@link Tuner#fit}, on standard output. */
public enum Display {
    /** A table that is updated in place if the output is a terminal. Otherwise, and in a step of a workflow, whose output is stored, the same as {@link #LINES}. The environment variable {@code NO_COLOR} turns colors off. */
    AUTO,
    /** A line for each trial that ends, and from time to time a line with the progress of the sweep. */
    LINES,
    /** No output. */
    NONE
}
