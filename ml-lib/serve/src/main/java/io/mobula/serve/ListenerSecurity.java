package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.api.spi.PrintableText;
import io.mobula.serve.http.HttpHandler;
import io.mobula.serve.http.SecuredHandler;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The options of a listener for TLS and CORS.
 *
 * @param tlsSecret the name of the secret with the certificates and the key
 * @param origins the web pages that may call the listener, sorted
 */
record ListenerSecurity(Optional<String> tlsSecret, List<String> origins) {
    static final ListenerSecurity NONE = new ListenerSecurity(Optional.empty(), List.of());

    /** Browsers send an origin in lower case, and without the default port of its scheme. */
    private static final Pattern ORIGIN = Pattern.compile(
            "\\*|(?!http://.*:80$|https://.*:443$)[a-z][a-z0-9+.-]*://([a-z0-9._-]+|\\[[0-9a-f:]+])(:\\d{1,5})?");

    /** Throws {@link IllegalArgumentException} for an origin that no browser would send. */
    ListenerSecurity withOrigins(List<String> allowed) {
        for (String origin : allowed)
            if (!ORIGIN.matcher(origin).matches())
                throw new IllegalArgumentException("'" + PrintableText.of(origin) + "' is not an origin. Write it like"
                        + " https://app.example.org or http://localhost:5173, in lower case and without a path or a"
                        + " default port; or write * for all");
        return new ListenerSecurity(
                tlsSecret, allowed.stream().distinct().sorted().toList());
    }

    /** Throws {@link IllegalArgumentException} if the secret holds no valid certificate with its key. */
    ListenerSecurity withTls(Mobula mobula, String secret) {
        String pem = mobula.secrets().read(secret).reveal();
        try {
            SecuredHandler.checkCertificate(pem);
        } catch (IllegalArgumentException unusable) {
            throw new IllegalArgumentException(
                    "The secret " + secret + " cannot be used for TLS: " + unusable.getMessage()
                            + ". Store the certificates and the key with `cat chain.pem key.pem | mobula secret set "
                            + secret + "`",
                    unusable);
        }
        return new ListenerSecurity(Optional.of(secret), origins);
    }

    HttpHandler around(HttpHandler handler, Mobula mobula) {
        if (equals(NONE)) return handler;
        return new SecuredHandler(
                handler,
                origins,
                tlsSecret.map(name -> () -> mobula.secrets().read(name).reveal()));
    }

    String withScheme(String httpUri) {
        return tlsSecret.isPresent() ? httpUri.replaceFirst("^http:", "https:") : httpUri;
    }

    @Override
    public String toString() {
        return tlsSecret.map(name -> "TLS from the secret " + name).orElse("no TLS") + " and "
                + (origins.isEmpty() ? "no CORS" : "CORS for " + String.join(", ", origins));
    }
}
