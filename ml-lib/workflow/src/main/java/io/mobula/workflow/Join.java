package io.mobula.workflow;

/**
 * Says when a step of a graph runs, from the ends of the steps that it depends on. If the rule cannot be met, the step
 * is skipped; if failures are the reason, it fails with them. A step that runs as soon as one dependency has ended can
 * read only that one.
 *
 * <p>Source: the trigger rules of Apache Airflow.
 */
public enum Join {
    /** All have succeeded. The default. */
    ALL_SUCCEEDED,
    ALL_FAILED,
    ALL_SKIPPED,
    /** All have ended, in any way. */
    ALL_DONE,
    /** All have ended, none was skipped, and at least one has succeeded. */
    ALL_DONE_ONE_SUCCEEDED,
    /** As soon as one has succeeded. */
    ONE_SUCCEEDED,
    /** As soon as one has failed. */
    ONE_FAILED,
    /** As soon as one has succeeded, or has run and failed. */
    ONE_DONE,
    /** All have succeeded or were skipped. */
    NONE_FAILED,
    /** All have succeeded or were skipped, and at least one has succeeded. */
    NONE_FAILED_ONE_SUCCEEDED,
    /** All have succeeded or failed. */
    NONE_SKIPPED,
    /** At once. The step waits for no other step, so it handles no failure. */
    ALWAYS
}
