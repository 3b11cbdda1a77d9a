package io.mobula.run.log;

import io.mobula.api.spi.rule.Transitions;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
        /** The key of the saved sweeps and training runs that belong to no step. */
        public static final String LIBRARY_KEY = "library";

        public String id() {
            return workflow + "-" + number;
        }

        /** Whether it is a sweep or a training run that programs find by its name. */
        public boolean isSavedByName() {
            return key.equals(LIBRARY_KEY) && (workflow.startsWith("sweep.") || workflow.startsWith("train."));
        }
    }

    public enum State {
        RUNNING,
        PAUSED,
        CANCELLING,
        SUCCEEDED,
        FAILED,
        CANCELLED;

        /**
         * A step that is running may still end a run that is paused or cancelling. A cancelling run can only end, and an
         * ended run can only be retried.
         */
        public static final Transitions<State> MOVES = new Transitions<>(
                "A run of a workflow",
                RUNNING,
                Map.of(
                        RUNNING, Set.of(PAUSED, CANCELLING, SUCCEEDED, FAILED, CANCELLED),
                        PAUSED, Set.of(RUNNING, CANCELLING, SUCCEEDED, FAILED, CANCELLED),
                        CANCELLING, Set.of(SUCCEEDED, FAILED, CANCELLED),
                        SUCCEEDED, Set.of(RUNNING),
                        FAILED, Set.of(RUNNING),
                        CANCELLED, Set.of(RUNNING)));

        public boolean hasEnded() {
            return this == SUCCEEDED || this == FAILED || this == CANCELLED;
        }
    }

    public String id() {
        return identity.id();
    }

    /** Throws {@link IllegalStateException} if {@link State#MOVES} lacks the transition. */
    public RunSummary in(State next, long nowMillis) {
        return next == state ? this : heldBy(program, next, nowMillis);
    }

    /** Like {@link #in}, for a run that changes its program at the same time. That counts as a change even in the same state. */
    public RunSummary heldBy(String holder, State next, long nowMillis) {
        State checked = next == state ? state : State.MOVES.step(state, next, id());
        return new RunSummary(identity, holder, checked, nowMillis, "", version);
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
