package io.mobula.run.log;

import io.mobula.run.record.Field;

/** The end of a command that has failed. Thread safety: any thread. */
public record CommandExit(
        @Field(1) String program, @Field(2) int code) {
    /** Begins the message of the command's exception. */
    public String sentence() {
        return program + " ended with exit code " + code + ".";
    }

    public String message(String lastErrors) {
        return (sentence() + " " + lastErrors).strip();
    }
}
