package io.mobula.tune.exec;

/** Ends the task of a trial that has reported without reading its checkpoint. The sweep then runs the trial from its start. */
public final class CheckpointIgnored extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    public CheckpointIgnored(String trial, int iteration) {
        super(trial + " continues after iteration " + iteration
                + ", but its code has not read the checkpoint, so it must run from its start");
    }

    /** Whether the cause of a trial is this exception. A saved sweep keeps only the text, which begins with the class. */
    static boolean isIn(String cause) {
        return cause.startsWith(CheckpointIgnored.class.getName());
    }
}
