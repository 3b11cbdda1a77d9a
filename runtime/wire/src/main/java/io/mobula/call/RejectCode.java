package io.mobula.call;

import io.mobula.api.error.ErrorCode;

/** The reason why an acceptor refuses a connection, with the remedy for the dialer. */
public enum RejectCode {
    TOKEN_REFUSED(ErrorCode.TOKEN_REFUSED, "Use the cluster's token, or one from `mobula token create`."),
    ACCESS_DENIED(ErrorCode.ACCESS_DENIED, "See docs/security.md."),
    CLUSTER_MISMATCH(ErrorCode.CLUSTER_MISMATCH, "Check the address, or take the cluster id from that cluster."),
    CAPABILITY_REFUSED(
            ErrorCode.CONNECTION_REFUSED, "Connect again: a new session with the cluster brings its own capability."),
    VERSION_MISMATCH(
            ErrorCode.VERSION_MISMATCH,
            "Run it with the release of the nodes, or upgrade the nodes (docs/compatibility.md)."),
    TLS_REQUIRED(
            ErrorCode.TLS_REFUSED,
            "Give a program the cluster's CA with MOBULA_CA or MOBULA_DIR, and a node certificates with mobula.tls."),
    CERTIFICATE_REFUSED(
            ErrorCode.TLS_REFUSED, "Give the node a certificate of its own: `mobula cluster cert NODE --renew`."),
    STALE_INCARNATION(ErrorCode.CONNECTION_REFUSED, "Look up the current address of the process."),
    UNKNOWN_SESSION(ErrorCode.SESSION_CLOSED, "Open a new session."),
    PROCESS_DEAD(ErrorCode.SESSION_CLOSED, "Rejoin as a new incarnation."),
    HELLO_INVALID(ErrorCode.FRAME_INVALID, "Check that both sides run the same release."),
    NOT_READY(ErrorCode.CONNECTION_REFUSED, "Try again in a moment."),
    /** A code that this process does not know. */
    OTHER(ErrorCode.CONNECTION_REFUSED, "See the log of the process that refused the connection.");

    private final ErrorCode error;
    private final String remedy;

    RejectCode(ErrorCode error, String remedy) {
        this.error = error;
        this.remedy = remedy;
    }

    public ErrorCode error() {
        return error;
    }

    public String remedy() {
        return remedy;
    }

    /** Whether the same dial may succeed later. All other refusals are permanent. */
    public boolean isTemporary() {
        return this == NOT_READY || this == OTHER;
    }
}
