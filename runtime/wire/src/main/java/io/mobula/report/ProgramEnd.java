package io.mobula.report;

/**
 * What became of a program.
 *
 * @param cause in words for users, such as {@code it raised KeyError}; empty if the outcome says it all
 */
public record ProgramEnd(Outcome outcome, String cause) {
    public enum Outcome {
        SUCCEEDED,
        FAILED,
        /** The program was interrupted, for example by Ctrl-C. */
        CANCELLED,
        /** The program has vanished without a word: it was killed, or its machine or its network has failed. */
        LOST,
        /** The program has left the cluster in order, and Mobula cannot know whether it has succeeded. */
        ENDED
    }
}
