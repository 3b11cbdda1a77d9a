package io.mobula.controlapi.http;

import io.mobula.config.LoginConfig;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Settings of the HTTP server.
 *
 * @param address a TCP address, or a Unix socket on which each connection begins with a PROXY header
 * @param allowedOrigins other sites whose pages may call the API with a token
 * @param staticFolder a folder that replaces the dashboard in the jar
 * @param publicUrl the address that browsers use, without a final slash
 */
public record ServerSettings(
        SocketAddress address,
        Optional<SSLContext> tls,
        List<String> allowedOrigins,
        Optional<Path> staticFolder,
        Optional<URI> publicUrl,
        Optional<LoginConfig> login) {

    /** Plain HTTP on the loopback address. Port 0 is any free port. */
    public static ServerSettings loopback(int port) {
        return new ServerSettings(
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public ServerSettings withStaticFolder(Optional<Path> folder) {
        return new ServerSettings(address, tls, allowedOrigins, folder, publicUrl, login);
    }

    /** The path below which a proxy serves this server, to put before the server's own paths. */
    String root() {
        return publicUrl.map(URI::getRawPath).orElse("");
    }
}
