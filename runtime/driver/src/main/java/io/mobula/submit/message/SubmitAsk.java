package io.mobula.submit.message;

import java.time.Duration;
import java.util.Optional;

/** A request to a node about submitted jobs. */
public sealed interface SubmitAsk {
    /**
     * Submits a program. Answered by {@link SubmitAnswer.Missing}, or by {@link SubmitAnswer.Jobs} with the new job.
     *
     * @param id the id for the job. If the node has this job already, it starts no second one. Empty: the node chooses
     */
    record Submit(Submission submission, Optional<String> id) implements SubmitAsk {}

    /** Lists this node's jobs, the latest first. Answered by {@link SubmitAnswer.Jobs}. */
    record List() implements SubmitAsk {}

    /** Asks a job to stop. Answered by {@link SubmitAnswer.Jobs} with this job, before it has ended. */
    record Stop(String id) implements SubmitAsk {}

    /** Deletes a job that has ended. Answered by {@link SubmitAnswer.Jobs} with this job. */
    record Delete(String id) implements SubmitAsk {}

    /** Reads output. Answered by {@link SubmitAnswer.Output}. */
    record Read(Source source, From from, Reading reading) implements SubmitAsk {}

    /** The source of the output. */
    sealed interface Source {
        record Job(String id) implements Source {}

        /**
         * The output of a job's tasks in one process of the asked node. The text is a {@link
         * io.mobula.output.JobOutputId}; the job is named by its driver or by the id under which it was submitted.
         */
        record Bodies(String job) implements Source {}

        /** The output of the asked node itself. */
        record Node() implements Source {}
    }

    sealed interface From {
        record Offset(long offset) implements From {}

        /** The last lines. */
        record Tail(int lines) implements From {}
    }

    /**
     * Options for reading.
     *
     * @param maxBytes the largest answer
     * @param patience the time to wait for new output
     */
    record Reading(int maxBytes, Duration patience, Pace pace) {}

    enum Pace {
        /** The writer does not wait, so the reader may miss output that was deleted meanwhile. */
        FREE,
        /** The writer waits for this reader as long as it keeps asking. */
        HELD
    }
}
