package io.mobula.controlapi.http;

import io.mobula.controlapi.operation.ApiException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps pages of other sites from using a browser against the server.
 *
 * <p>Source: the OWASP cheat sheets on cross-site request forgery (Fetch Metadata, with Origin as fallback), HTTP
 * headers and REST security.
 *
 * @param allowedOrigins other sites whose pages may call the API with a token
 */
record BrowserRules(List<String> allowedOrigins) {
    /** The headers of every answer. Strict-Transport-Security is missing, because it would affect all ports of the host. */
    static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'self'; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "X-Frame-Options",
            "DENY",
            "Referrer-Policy",
            "same-origin",
            "Cross-Origin-Opener-Policy",
            "same-origin",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Permissions-Policy",
            "camera=(), geolocation=(), microphone=()",
            "Cache-Control",
            "no-store");

    /** The headers that tell where a request comes from. Browsers set them, and pages cannot change them. */
    record Source(String host, Optional<String> origin, Optional<String> fetchSite) {
        /** Whether a browser says that one of the server's own pages has sent the request. */
        boolean isOwnPage() {
            if (fetchSite.isPresent()) return fetchSite.get().equals("same-origin");
            return origin.filter(page -> page.replaceFirst("^https?://", "").equalsIgnoreCase(host))
                    .isPresent();
        }

        boolean isBrowser() {
            return origin.isPresent() || fetchSite.isPresent();
        }
    }

    /** Refuses a change or a WebSocket that a page of another site has asked for. */
    void checkOrigin(Source source) {
        if (source.isBrowser() && !source.isOwnPage() && allowedOrigin(source).isEmpty()) throw crossSite();
    }

    /** Refuses a change with the login cookie, unless it is known to come from the dashboard. */
    void checkCookieUse(Source source) {
        if (!source.isOwnPage()) throw crossSite();
    }

    /** The value of Access-Control-Allow-Origin; empty if the page may not read the answer. */
    Optional<String> allowedOrigin(Source source) {
        return source.origin.filter(allowedOrigins::contains);
    }

    private static ApiException crossSite() {
        return new ApiException(
                403,
                "ORIGIN_REFUSED",
                "The request does not come from the dashboard's own pages. Other sites must be listed in api.allowed-origins, and must send a token.");
    }
}
