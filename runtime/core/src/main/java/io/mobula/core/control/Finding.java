package io.mobula.core.control;

/** The operating system's answer about a node whose heartbeats are missing. */
public enum Finding {
    /** The process is on the leader's machine, and is gone. */
    ENDED("its process has ended"),
    /** The node's machine refuses connections to its port: the process is gone, unless a firewall answers. */
    REFUSED("its port refuses connections"),
    /** The process is on the leader's machine, and a signal or a debugger has stopped it. */
    SUSPENDED("its process is suspended"),
    /** The node's machine does not answer. */
    NO_ANSWER("its machine does not answer"),
    /** The node's machine accepts connections to its port. The process may be starved, suspended or stuck. */
    LISTENING("its port is still open"),
    /** The process is on the leader's machine, and is neither ended nor suspended. */
    RUNNING("its process still runs");

    private final String text;

    Finding(String text) {
        this.text = text;
    }

    boolean showsEnd() {
        return this == ENDED || this == REFUSED;
    }

    String text() {
        return text;
    }
}
