package io.mobula.serve.server;

import io.mobula.api.spi.LostProcess;
import java.io.Serial;

/** The server of a replica has ended, or no longer listens. The replica is lost with it, so its requests go to other replicas. */
final class ServerLostException extends RuntimeException implements LostProcess {
    @Serial
    private static final long serialVersionUID = 1;

    ServerLostException(String why) {
        super(why);
    }

    @Override
    public String why() {
        return String.valueOf(getMessage());
    }
}
