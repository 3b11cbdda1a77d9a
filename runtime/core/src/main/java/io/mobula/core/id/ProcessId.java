package io.mobula.core.id;

import java.util.Optional;

/**
 * Identifies a node, an executor of a node, or a driver (REF-0).
 *
 * <p>A restarted node keeps its number but gets the next incarnation, so it counts as another process.
 */
public record ProcessId(Kind kind, int number, int executor, int incarnation) implements Comparable<ProcessId> {
    public enum Kind {
        NODE,
        DRIVER
    }

    /** Executor 0 of a node: the daemon itself. */
    public static ProcessId node(int number, int incarnation) {
        return new ProcessId(Kind.NODE, number, 0, incarnation);
    }

    public static ProcessId driver(int number) {
        return new ProcessId(Kind.DRIVER, number, 0, 1);
    }

    /** The driver whose {@link #toString} is this text; empty for any other text. */
    public static Optional<ProcessId> parseDriver(String text) {
        return text.matches("driver-\\d{1,9}")
                ? Optional.of(driver(Integer.parseInt(text.substring("driver-".length()))))
                : Optional.empty();
    }

    /** Whether it is a node's own process, or an executor of one. */
    public boolean isNode() {
        return kind == Kind.NODE;
    }

    /** Whether it is a node's own process. */
    public boolean isNodeItself() {
        return isNode() && !isExecutor();
    }

    /** Whether this is an executor process that a node has started. */
    public boolean isExecutor() {
        return executor > 0;
    }

    /** The node of an executor. Any other process returns itself. */
    public ProcessId node() {
        return executor == 0 ? this : new ProcessId(kind, number, 0, incarnation);
    }

    /** Whether the two ids are equal apart from their incarnations. */
    public boolean equalsIgnoringIncarnation(ProcessId other) {
        return kind == other.kind && number == other.number && executor == other.executor;
    }

    /** Written out, because each task needs it several times and a record's generated method is slow in a new JVM. */
    @Override
    public boolean equals(Object other) {
        return other instanceof ProcessId id && equalsIgnoringIncarnation(id) && incarnation == id.incarnation;
    }

    @Override
    public int hashCode() {
        return ((number * 31 + executor) * 31 + incarnation) * 2 + (isNode() ? 0 : 1);
    }

    @Override
    public int compareTo(ProcessId other) {
        int order = kind.compareTo(other.kind);
        if (order == 0) order = Integer.compare(number, other.number);
        if (order == 0) order = Integer.compare(executor, other.executor);
        return order != 0 ? order : Integer.compare(incarnation, other.incarnation);
    }

    /** {@code node-2.1} is the first incarnation of node 2; {@code driver-7}; {@code node-2.1/3} its executor 3. */
    @Override
    public String toString() {
        String base = isNode() ? "node-" + number + "." + incarnation : "driver-" + number;
        return executor == 0 ? base : base + "/" + executor;
    }
}
