package io.mobula.call;

import io.mobula.core.id.ProcessId;

/** The purpose of a connection, sent in the handshake. */
public sealed interface Purpose {
    /** A purpose that only the named process can serve. */
    sealed interface ToProcess extends Purpose {
        ProcessId to();
    }

    /** Carries the frames of one session. */
    sealed interface Session extends ToProcess {
        /**
         * The session's number, which the dialing process counts up. If the answer to an open request was lost, it can
         * be repeated, and the acceptor can tell the latest session.
         */
        long session();

        /** The highest sequence number that the dialer has received. */
        long received();
    }

    record Open(ProcessId to, long session) implements Session {
        @Override
        public long received() {
            return 0;
        }
    }

    record Resume(ProcessId to, long session, long received) implements Session {}

    /** Carries objects and code, so that these do not delay calls. */
    record Bulk(ProcessId to) implements ToProcess {}

    /** Carries requests to the journal of runs. */
    record Journal(ProcessId to) implements ToProcess {}

    /** Carries requests about drivers between two processes of the cluster. It is served like {@link Attach}. */
    record Relay(ProcessId to) implements ToProcess {}

    /**
     * A driver's answer to a node that wants to forward a connection to it. After this handshake the roles change: the
     * node sends the other driver's Hello (ATT-8).
     */
    record CallBack(ProcessId to) implements ToProcess {}

    /** Connects a driver or a command line to any node. */
    record Attach() implements Purpose {}
}
