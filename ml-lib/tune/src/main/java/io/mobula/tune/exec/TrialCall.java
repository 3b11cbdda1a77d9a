package io.mobula.tune.exec;

/**
 * Identifies a call of a trial's task that waits for the sweep's reply.
 *
 * @param number from 1: the iteration of a report, or the number of a request within its task
 */
public record TrialCall(Kind kind, int number) {
    public enum Kind {
        REPORT,
        REQUEST
    }

    public static TrialCall report(int iteration) {
        return new TrialCall(Kind.REPORT, iteration);
    }

    public static TrialCall request(int number) {
        return new TrialCall(Kind.REQUEST, number);
    }
}
