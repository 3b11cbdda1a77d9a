package io.mobula.run.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.util.Optional;

/**
 * The few facts about a run that a list shows.
 *
 * @param program the program whose decider owns the run
 * @param changedMillis when the run entered its state
 * @param note why the run has failed, or why its steps wait; may be empty
 * @param version the version of the workflow that the run has now; empty if its code was not registered
 */
@StoredRecord(1)
public record RunSummary(
        @Field(1) Identity identity,
        @Field(2) String program,
        @Field(3) State state,
        @Field(4) long changedMillis,
        @Field(5) String note,
        @Field(6) Optional<Integer> version) {
    public RunSummary(Identity identity, String program, State state, long changedMillis, String note) {
        this(identity, program, state, changedMillis, note, Optional.empty());
    }

    /**
     * The facts about a run that never change.
     *
     * @param key a second start with this key returns the same run; empty if there is none
     */
    public record Identity(
            @Field(1) String workflow,
            @Field(2) long number,
            @Field(3) String key,
            @Field(4) long startedMillis) {
        public String id() {
            return workflow + "-" + number;
        }
    }

    public enum State {
        RUNNING,
        PAUSED,
        CANCELLING,
        SUCCEEDED,
        FAILED,
        CANCELLED;

        public boolean hasEnded() {
            return this == SUCCEEDED || this == FAILED || this == CANCELLED;
        }
    }

    public String id() {
        return identity.id();
    }

    public RunSummary in(State next, long nowMillis) {
        return next == state ? this : new RunSummary(identity, program, next, nowMillis, "", version);
    }

    public RunSummary withNote(String text) {
        return new RunSummary(identity, program, state, changedMillis, text, version);
    }

    public RunSummary ownedBy(String owner) {
        return new RunSummary(identity, owner, state, changedMillis, "", version);
    }

    public RunSummary withVersion(Optional<Integer> number) {
        return new RunSummary(identity, program, state, changedMillis, note, number);
    }
}
