package io.mobula.driver;

import io.mobula.api.ConnectOptions;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.call.Token;
import io.mobula.config.UserHome;
import io.mobula.credential.JobToken;
import io.mobula.ssh.Tunnels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cluster to connect to, found in the options, the environment and the cluster's folder, in this order.
 *
 * @param nodes any nodes of the cluster
 */
public record ConnectTarget(List<Address> nodes, Access access) {
    private static final String EMBEDDED = "embedded";

    /** The address of the cluster; empty for an embedded node. */
    public static Optional<String> address(ConnectOptions options, Map<String, String> environment) {
        return chosen(options, environment).filter(text -> !text.equals(EMBEDDED));
    }

    /** The address or the word for an embedded node; empty if the user has given neither. */
    public static Optional<String> chosen(ConnectOptions options, Map<String, String> environment) {
        return options.nodeAddress()
                .or(() -> Optional.ofNullable(environment.get("MOBULA_ADDRESS")).filter(text -> !text.isBlank()));
    }

    public static ConnectTarget find(String address, ConnectOptions options, Map<String, String> environment) {
        return new ConnectTarget(
                parseAll(address),
                Access.of(Token.of(token(options, environment)), ca(options, environment))
                        .through(Tunnels.of(folder(options, environment))));
    }

    /** Parses one address, or several that are separated by commas. */
    public static List<Address> parseAll(String text) {
        List<Address> all = Stream.of(text.split(","))
                .map(String::strip)
                .map(ConnectTarget::parse)
                .toList();
        return all.isEmpty() ? List.of(parse(text)) : all;
    }

    /** Parses {@code host:port} or {@code unix:/path}. */
    public static Address parse(String text) {
        try {
            return Address.parse(text);
        } catch (IllegalArgumentException malformed) {
            throw new ConnectionException(
                    ErrorCode.CONNECTION_REFUSED,
                    malformed.getMessage() + ", or unix:/path; several separated by commas",
                    malformed);
        }
    }

    /** The CA certificate named by MOBULA_CA; without that, the one in the cluster's folder if it exists. */
    private static Optional<Path> ca(ConnectOptions options, Map<String, String> environment) {
        return Optional.ofNullable(environment.get("MOBULA_CA"))
                .filter(text -> !text.isBlank())
                .map(Path::of)
                .or(() -> Optional.of(
                                folder(options, environment).resolve("tls").resolve("ca.crt"))
                        .filter(Files::exists));
    }

    /** The user's Mobula folder. */
    public static Path folder(ConnectOptions options, Map<String, String> environment) {
        return options.directory().orElseGet(() -> UserHome.mobulaFolder(environment));
    }

    private static String token(ConnectOptions options, Map<String, String> environment) {
        Optional<String> given = options.token().or(() -> JobToken.find(environment));
        if (given.isPresent()) return JobToken.redeem(given.get());
        Path file = folder(options, environment).resolve("token");
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new ConnectionException(
                    ErrorCode.TOKEN_REFUSED,
                    "There is no token for the cluster: " + file + " cannot be read (" + e.getMessage()
                            + "). Set MOBULA_TOKEN, or MOBULA_DIR to the cluster's folder, which `mobula cluster init`"
                            + " made",
                    e);
        }
    }
}
