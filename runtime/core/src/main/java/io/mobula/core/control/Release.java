package io.mobula.core.control;

/**
 * The release of Mobula that a node runs.
 *
 * @param name for messages only; empty if it is not known
 * @param oldestProtocol the oldest protocol version that it still speaks
 */
public record Release(String name, int oldestProtocol, int newestProtocol) {

    /** The releases that did not tell the control log about themselves. */
    public static final Release EARLIEST = new Release("", 1, 1);

    public Release {
        if (oldestProtocol < 1 || newestProtocol < oldestProtocol)
            throw new IllegalArgumentException("not a range of versions: " + oldestProtocol + " to " + newestProtocol);
    }

    /** For example {@code release 0.2.0 (protocol versions 2 to 3)}. */
    public String describe() {
        String versions = oldestProtocol == newestProtocol
                ? "version " + newestProtocol
                : "versions " + oldestProtocol + " to " + newestProtocol;
        return (name.isEmpty() ? "an early release" : "release " + name) + " (protocol " + versions + ")";
    }
}
