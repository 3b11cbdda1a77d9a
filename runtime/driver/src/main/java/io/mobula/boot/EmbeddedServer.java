package io.mobula.boot;

import io.mobula.api.Mobula;
import java.util.Optional;

/** Serves the control API and the dashboard from an embedded program. {@code mobula-control-api} provides it as a Java service. */
public interface EmbeddedServer {
    /**
     * Starts the server on the loopback address, and logs a link that lets a browser read.
     *
     * @param port 0 for any free port, which is also used if this one is taken
     * @param adminToken empty if only named tokens may change anything
     * @return stops the server
     */
    Runnable serve(Mobula session, int port, Optional<String> adminToken);
}
