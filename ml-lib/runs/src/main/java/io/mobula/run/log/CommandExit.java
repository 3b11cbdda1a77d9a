package io.mobula.run.log;

import io.mobula.run.record.Field;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/** The end of a command that has failed. Thread safety: any thread. */
public record CommandExit(
        @Field(1) String program, @Field(2) int code) {
    /** A subclass cannot hold the exit, because programs of earlier releases could not load a saved exception of it. */
    private static final Map<IOException, CommandExit> OF_EXCEPTIONS = Collections.synchronizedMap(new WeakHashMap<>());

    /** Begins the message of the command's exception. Earlier releases look for these words there (ADR 101). */
    public String sentence() {
        return program + " ended with exit code " + code + ".";
    }

    public String message(String lastErrors) {
        return (sentence() + " " + lastErrors).strip();
    }

    /** Returns the exception, which then gives this exit to the failure of its step. */
    public IOException attachTo(IOException exception) {
        OF_EXCEPTIONS.put(exception, this);
        return exception;
    }

    static Optional<CommandExit> of(Throwable thrown) {
        return thrown.getClass() == IOException.class
                ? Optional.ofNullable(OF_EXCEPTIONS.get(thrown))
                : Optional.empty();
    }
}
