package io.mobula.attach.message;

import java.io.IOException;

/** Thrown when a peer sends an invalid message. Its connection is then closed. */
public final class AttachProtocolException extends IOException {
    private static final long serialVersionUID = 1L;

    public AttachProtocolException(String message) {
        super(message);
    }
}
