package io.mobula.train.collective;

import java.util.Optional;

/**
 * The addresses at which a rank accepts connections while its group is being built. Send it to the other ranks.
 *
 * @param name the name of the rank in errors, for example the name of its node
 * @param process the id of the JVM and class loader; ranks with the same id exchange data through memory
 * @param machine the id of the running operating system
 * @param file the Unix socket, for ranks on the same machine; empty if there is none
 * @param host the address of the TCP socket
 * @param port the port of the TCP socket
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public record Endpoint(String name, String process, String machine, Optional<String> file, String host, int port) {
    /** The TCP socket as {@code host:port}. */
    String address() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
