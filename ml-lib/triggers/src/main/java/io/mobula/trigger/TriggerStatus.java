package io.mobula.trigger;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A stored trigger at one moment.
 *
 * @param inputJson the input of its runs; empty if it has none of its own
 * @param nextTimes the next ten times of its schedule; empty if it has none or is paused
 * @param waiting the number of causes that wait for the end of a run
 * @param problem why it starts nothing at the moment, starts its runs late, or may not do what was meant; may be empty
 * @param history the latest ten firings, the newest first
 */
public record TriggerStatus(
        Trigger trigger,
        String workflow,
        Optional<String> inputJson,
        boolean paused,
        List<Instant> nextTimes,
        int waiting,
        String problem,
        List<Firing> history) {
    public enum State {
        ACTIVE,
        PAUSED,
        /**
         * Its causes come faster than its runs end, so they start late or are skipped. The problem says more.
         *
         * <p>A schedule is behind if two times wait, or the newest has waited for a minute. Another trigger is behind
         * if ten causes wait, or the newest has waited for an hour. Any trigger is behind if it has skipped ten causes
         * in a row for a run that has still not ended.
         */
        BEHIND,
        /** It has any other problem. */
        PROBLEM
    }

    /**
     * Begins the problem of a trigger that is behind. A component cannot hold this fact, because a further one would
     * break the record patterns of programs.
     */
    static final String BEHIND = "It is behind: ";

    public String name() {
        return trigger.name();
    }

    public State state() {
        if (paused) return State.PAUSED;
        return problem.isEmpty() ? State.ACTIVE : problem.startsWith(BEHIND) ? State.BEHIND : State.PROBLEM;
    }
}
