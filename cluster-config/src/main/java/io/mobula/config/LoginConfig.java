package io.mobula.config;

import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Settings for the login with OpenID Connect.
 *
 * @param publicUrl the dashboard's address, without a final slash
 * @param clientSecretFile empty for a public client
 * @param scopes separated by spaces
 * @param roles each as {@code GROUP=ROLE} or {@code GROUP=PROJECT:ROLE}; only the group may contain further equals signs
 */
public record LoginConfig(
        URI publicUrl,
        URI issuer,
        String clientId,
        Optional<Path> clientSecretFile,
        String scopes,
        String userClaim,
        String groupsClaim,
        List<String> roles) {
    public LoginConfig {
        roles = List.copyOf(roles);
    }

    /** The page of the dashboard to which the provider sends the browser back. */
    public URI callback() {
        return URI.create(publicUrl + "/login/callback");
    }

    /** The projects that the roles name. */
    public Set<String> projects() {
        return roles.stream()
                .map(role -> role.substring(role.lastIndexOf('=') + 1))
                .filter(grant -> grant.contains(":"))
                .map(grant -> grant.substring(0, grant.indexOf(':')))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The form in which a node passes these settings to its server. */
    public String toArgument() {
        String secretFile = clientSecretFile.map(Path::toString).orElse("");
        return Stream.concat(
                        Stream.of(
                                publicUrl.toString(),
                                issuer.toString(),
                                clientId,
                                secretFile,
                                scopes,
                                userClaim,
                                groupsClaim),
                        roles.stream())
                .map(word -> URLEncoder.encode(word, StandardCharsets.UTF_8)) // the node's locale may be ASCII
                .collect(Collectors.joining(","));
    }

    public static LoginConfig ofArgument(String argument) {
        var words = new ArrayDeque<String>();
        for (String word : argument.split(",", -1)) words.add(URLDecoder.decode(word, StandardCharsets.UTF_8));
        return new LoginConfig(
                URI.create(words.remove()),
                URI.create(words.remove()),
                words.remove(),
                Optional.of(words.remove()).filter(file -> !file.isEmpty()).map(Path::of),
                words.remove(),
                words.remove(),
                words.remove(),
                List.copyOf(words));
    }
}
