package io.mobula.config;

import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Settings for the control API and the dashboard, which control nodes serve.
 *
 * @param port empty if the node serves neither
 * @param tls whether the server uses HTTPS with the node's certificate
 * @param allowedOrigins other sites whose pages may call the API
 * @param publicUrl the address that browsers use, without a final slash
 */
public record ApiConfig(
        Optional<Port> port,
        String host,
        boolean tls,
        List<String> allowedOrigins,
        long heapBytes,
        Optional<URI> publicUrl,
        Optional<LoginConfig> login) {
    /** The first port that {@code auto} tries. */
    public static final int DEFAULT_PORT = 7465;

    /** The file in a node's data folder that holds the server's address. */
    public static final String URL_FILE = "api.url";

    /** A file beside the nodes' data folders. The server pauses all triggers before it runs any, and then deletes this file. */
    public static final String PAUSE_FILE = "pause-triggers";

    /**
     * The preferred port.
     *
     * @param number 0 for any free port
     * @param chosen whether the user has set it
     */
    public record Port(int number, boolean chosen) {}

    public ApiConfig {
        allowedOrigins = List.copyOf(allowedOrigins);
    }
}
