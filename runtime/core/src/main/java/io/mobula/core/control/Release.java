package io.mobula.core.control;

/**
 * The release of Mobula that a node runs.
 *
 * @param name for messages only; empty if it is not known
 * @param protocol must be equal on all nodes of a cluster (CTL-21)
 */
public record Release(String name, int protocol) {
    /** Stands for the release in a record that names none. */
    public static final Release UNKNOWN = new Release("", 1);

    /** For example {@code release 0.6.0 (protocol version 8)}. */
    public String describe() {
        return (name.isEmpty() ? "an unknown release" : "release " + name) + " (protocol version " + protocol + ")";
    }
}
