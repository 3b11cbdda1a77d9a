package io.mobula.report;

import java.util.Optional;

/**
 * A task or actor call, as shown by {@code mobula list tasks}.
 *
 * @param node the name of the host's node; empty while the task waits at its owner
 * @param actor the actor's id; present only for a call that has not ended
 * @param millis the time since it started to run or wait, or its duration if it has ended; empty if unknown
 * @param endedEpochMillis empty if it has not ended
 * @param error the class and the beginning of the message of a failed task's exception
 * @param place the line of the user's code in which the task has failed
 */
public record TaskRow(
        String id,
        String name,
        String job,
        String node,
        Optional<String> actor,
        int attempt,
        State state,
        Optional<Long> millis,
        Optional<Long> endedEpochMillis,
        Optional<String> error,
        Optional<String> place) {
    public enum State {
        RUNNING(1),
        /** Waits for a slot. */
        WAITING(2),
        /** Waits for the bytes of its arguments. */
        FETCHING(3),
        FINISHED(4),
        FAILED(5),
        CANCELLED(6),
        /** The task was cancelled or ran out of time, but still runs. */
        STUCK(7),
        /** Waits at its owner until a node or its actor accepts it. */
        QUEUED(8),
        /** Waits at its owner until its arguments are computed. */
        BLOCKED(9),
        /** Waits at its owner for the delay before a retry. */
        DELAYED(10);

        private final int code;

        State(int code) {
            this.code = code;
        }

        public boolean hasEnded() {
            return this == FINISHED || this == FAILED || this == CANCELLED;
        }

        public boolean runs() {
            return this == RUNNING || this == STUCK;
        }

        /** The number used in messages. It must never change. */
        public int code() {
            return code;
        }
    }
}
