package io.mobula.report;

/**
 * The execution of a task or the fetching of an object on a node.
 *
 * @param startNanos the start by the node's {@code System.nanoTime()}
 * @param id the id of the task or of the fetched object
 * @param job the driver's number; -1 if it belongs to none
 * @param attempt the task's attempt; 0 for a fetch
 * @param bytes the fetched bytes; 0 for a task
 * @param waitNanos the part of the time in which the task waited for other tasks, for data or for a Python worker
 * @param moveNanos the part of the time in which the task read or wrote large values, or passed values to Python
 */
public record Span(
        Kind kind,
        Ending ending,
        long startNanos,
        long nanos,
        long thread,
        String name,
        String id,
        int job,
        int attempt,
        long bytes,
        long waitNanos,
        long moveNanos) {
    public enum Kind {
        TASK(1),
        CALL(2),
        /** An actor call that ended asynchronously, after it had freed its thread. */
        LATER_CALL(3),
        FETCH(4);

        private static final Kind[] ALL = values();

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        /** The number used in messages, below 8. It must never change. */
        public int code() {
            return code;
        }

        public static Kind of(int code) {
            return ALL[code - 1];
        }
    }

    public enum Ending {
        FINISHED(1),
        FAILED(2),
        CANCELLED(3);

        private static final Ending[] ALL = values();

        private final int code;

        Ending(int code) {
            this.code = code;
        }

        /** The number used in messages, below 4. It must never change. */
        public int code() {
            return code;
        }

        public static Ending of(int code) {
            return ALL[code - 1];
        }
    }
}
