package io.mobula.attach.message;

import java.util.Optional;

/**
 * A driver's request for the output of its job's tasks.
 *
 * @param submittedAs the id under which the job was submitted, used to find the output later
 */
public record Listening(Optional<String> submittedAs, Mode wish) {
    public enum Mode {
        LINES,
        /** The driver wants no lines and only tells the node the job's id. */
        NAMES_ONLY
    }
}
