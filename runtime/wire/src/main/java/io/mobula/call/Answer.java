package io.mobula.call;

import io.mobula.core.id.ProcessId;

/** The acceptor's answer in the handshake. */
public sealed interface Answer {
    /**
     * The connection is accepted.
     *
     * @param received the highest sequence number that the acceptor has received in the session; 0 for other purposes
     */
    record Welcome(ProcessId self, long received) implements Answer {}

    record Reject(RejectCode code, String text) implements Answer {}
}
