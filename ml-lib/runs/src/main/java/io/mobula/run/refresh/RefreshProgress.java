package io.mobula.run.refresh;

import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The part of a refresh that changes. Its size does not grow with the number of jobs.
 *
 * @param subject the request in words
 * @param total the number of jobs
 * @param note why no run can start at the moment, or why the refresh has stopped; may be empty
 * @param problems about the first jobs that have failed or were left out, and about files that were not checked; failures come first
 */
@StoredRecord(71)
public record RefreshProgress(
        @Field(1) String subject,
        @Field(2) long startedMillis,
        @Field(3) int total,
        @Field(4) State state,
        @Field(5) String note,
        @Field(6) List<String> problems,
        @Field(7) Counts counts,
        @Field(8) List<Running> running) {
    private static final int MAX_PROBLEMS = 10;

    public enum State {
        RUNNING,
        SUCCEEDED,
        FAILED,
        CANCELLED
    }

    /** The end of a job. */
    public enum Outcome {
        MADE,
        /** It was fresh when its turn came. */
        UNCHANGED,
        FAILED,
        /** An input is missing or blocked. */
        LEFT_OUT;

        boolean isFresh() {
            return this == MADE || this == UNCHANGED;
        }
    }

    /** The number of jobs with each outcome. */
    public record Counts(
            @Field(1) int made,
            @Field(2) int unchanged,
            @Field(3) int failed,
            @Field(4) int leftOut) {
        int done() {
            return made + unchanged + failed + leftOut;
        }

        private Counts plus(Outcome outcome) {
            return switch (outcome) {
                case MADE -> new Counts(made + 1, unchanged, failed, leftOut);
                case UNCHANGED -> new Counts(made, unchanged + 1, failed, leftOut);
                case FAILED -> new Counts(made, unchanged, failed + 1, leftOut);
                case LEFT_OUT -> new Counts(made, unchanged, failed, leftOut + 1);
            };
        }
    }

    /** @param isOwn false if another refresh has started the run */
    public record Running(
            @Field(1) String job,
            @Field(2) String run,
            @Field(3) boolean isOwn) {}

    /** A refresh without jobs has succeeded at once. */
    static RefreshProgress begin(String subject, long nowMillis, int jobs, List<String> problems) {
        State state = jobs == 0 ? State.SUCCEEDED : State.RUNNING;
        return new RefreshProgress(subject, nowMillis, jobs, state, "", problems, new Counts(0, 0, 0, 0), List.of());
    }

    boolean hasEnded() {
        return state != State.RUNNING;
    }

    RefreshProgress withTotal(int jobs) {
        return new RefreshProgress(subject, startedMillis, jobs, state, note, problems, counts, running);
    }

    RefreshProgress withNote(String text) {
        return in(state, text);
    }

    RefreshProgress with(Running run) {
        return withRunning(Stream.concat(running.stream(), Stream.of(run)).toList());
    }

    RefreshProgress without(Running run) {
        return withRunning(running.stream().filter(other -> !other.equals(run)).toList());
    }

    private RefreshProgress withRunning(List<Running> runs) {
        return new RefreshProgress(subject, startedMillis, total, state, note, problems, counts, runs);
    }

    /** Counts the end of a job. The problem is ignored for a job that is fresh. */
    RefreshProgress after(Outcome outcome, String problem) {
        var listed = new ArrayList<>(problems);
        if (outcome == Outcome.FAILED) listed.add(Math.min(counts.failed, listed.size()), problem);
        else if (!outcome.isFresh()) listed.add(problem);
        if (listed.size() > MAX_PROBLEMS) listed.removeLast();
        return new RefreshProgress(subject, startedMillis, total, state, note, listed, counts.plus(outcome), running);
    }

    /** The progress once all jobs have ended. */
    RefreshProgress completed() {
        return in(counts.failed + counts.leftOut == 0 ? State.SUCCEEDED : State.FAILED, "");
    }

    /** Changes nothing if the refresh has ended. */
    RefreshProgress cancelled() {
        return hasEnded() ? this : in(State.CANCELLED, note);
    }

    /** The progress of a refresh that can no longer be planned. Changes nothing if it has ended. */
    RefreshProgress failed(String why) {
        return hasEnded() ? this : in(State.FAILED, why);
    }

    private RefreshProgress in(State next, String text) {
        return new RefreshProgress(subject, startedMillis, total, next, text, problems, counts, running);
    }
}
