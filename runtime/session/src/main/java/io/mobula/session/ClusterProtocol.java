package io.mobula.session;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;

/** Refuses work that the nodes of an earlier release cannot do (ADR 40). */
final class ClusterProtocol {
    private ClusterProtocol() {}

    /** @param need the beginning of the message, which says who needs what */
    static void require(MobulaSession session, int version, String need) {
        session.checkOpen();
        var answer = session.runtime().process().directory().hasProtocol(version);
        if (BlockingWaits.forFuture(answer, "Asking for the cluster's protocol version")) return;
        throw new ConnectionException(
                ErrorCode.VERSION_MISMATCH,
                "%s, but the cluster does not speak protocol version %d yet. Upgrade all nodes, and start the control nodes that are down; `mobula cluster control status` shows the version"
                        .formatted(need, version),
                null);
    }
}
