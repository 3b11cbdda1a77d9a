package io.mobula.workflow.graph;

import io.mobula.workflow.Join;

/**
 * The number of a node's dependencies in each state, and the meaning of the {@link Join} rules.
 *
 * @param upstreamFailed those that did not run, because steps before them have failed
 */
public record JoinTally(int open, int succeeded, int failed, int upstreamFailed, int skipped) {
    public enum Decision {
        WAIT,
        RUN,
        SKIP,
        FAIL
    }

    static JoinTally ofOpen(int count) {
        return new JoinTally(count, 0, 0, 0, 0);
    }

    /** Whether the rule can be met while dependencies are open. */
    static boolean isEarly(Join rule) {
        return rule == Join.ONE_SUCCEEDED || rule == Join.ONE_FAILED || rule == Join.ONE_DONE || rule == Join.ALWAYS;
    }

    /** Whether one failed dependency makes the step fail, however the others end. */
    static boolean failsWithAnyDependency(Join rule) {
        return rule == Join.ALL_SUCCEEDED || rule == Join.NONE_FAILED || rule == Join.NONE_FAILED_ONE_SUCCEEDED;
    }

    /** The decision does not depend on the order in which the dependencies end, so a replay makes the same one. */
    public Decision decide(Join rule) {
        boolean succeeded = this.succeeded > 0;
        boolean failed = this.failed + this.upstreamFailed > 0;
        boolean skipped = this.skipped > 0;
        boolean done = this.open == 0;
        boolean met = switch (rule) {
            case ALL_SUCCEEDED -> done && !failed && !skipped;
            case ALL_FAILED -> done && !succeeded && !skipped;
            case ALL_SKIPPED -> done && !succeeded && !failed;
            case ALL_DONE -> done;
            case ALL_DONE_ONE_SUCCEEDED -> done && succeeded && !skipped;
            case ONE_SUCCEEDED -> succeeded;
            case ONE_FAILED -> failed;
            case ONE_DONE -> succeeded || this.failed > 0;
            case NONE_FAILED -> done && !failed;
            case NONE_FAILED_ONE_SUCCEEDED -> done && succeeded && !failed;
            case NONE_SKIPPED -> done && !skipped;
            case ALWAYS -> true;
        };
        if (met || equals(ofOpen(0))) return Decision.RUN;
        if (!done) return Decision.WAIT;
        boolean passesFailure = switch (rule) {
            case ALL_SUCCEEDED, ONE_SUCCEEDED, NONE_FAILED, NONE_FAILED_ONE_SUCCEEDED -> failed;
            case ALL_DONE_ONE_SUCCEEDED -> failed && !skipped;
            case ALL_FAILED, ALL_SKIPPED, ALL_DONE, ONE_FAILED, ONE_DONE, NONE_SKIPPED, ALWAYS -> false;
        };
        return passesFailure ? Decision.FAIL : Decision.SKIP;
    }
}
