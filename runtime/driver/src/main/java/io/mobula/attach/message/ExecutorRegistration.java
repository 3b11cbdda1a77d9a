package io.mobula.attach.message;

/**
 * The data with which a process registers at the node that has started it for a job.
 *
 * @param ticket identifies the started process; the node has given it only to this one
 * @param address {@code host:port} of the process's listener
 * @param unixSocket the path of its Unix socket; empty if it has none
 */
public record ExecutorRegistration(String ticket, String address, String unixSocket, long pid) {
    /** Omits the ticket, because messages are written to logs. */
    @Override
    public String toString() {
        return "pid " + pid + " at " + address;
    }
}
