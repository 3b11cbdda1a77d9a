package io.mobula.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;

/** Reads and checks the section {@code api}. */
final class ApiSettings {
    private static final String ORIGIN = "https?://([a-z0-9.-]+|\\[[0-9a-f:]+])(:[0-9]{1,5})?";

    /** The server also answers without this path, so it must differ from the server's own. */
    private static final String PROXY_PATH = "(?!/(api|assets|metrics|p)(/|$))(/[\\w-]+)*";

    private ApiSettings() {}

    static ApiConfig read(SettingReader values, NodeConfig node, TlsConfig tls) {
        String host = values.isAuto("api.host") ? node.host() : values.text("api.host");
        boolean plain = isSetTo(values, "api.tls", "off");
        if (!Hosts.isLoopback(host) && node.isLoopback() && !tls.on() && !plain && !values.is("tls.mode", "off"))
            values.refuse(
                    "api.host",
                    "so tokens would cross the network without TLS. Set tls.mode = on, or api.tls = off behind a proxy that adds TLS.");
        Optional<URI> publicUrl = publicUrl(values);
        return new ApiConfig(
                port(values),
                host,
                tls.on() && !plain,
                origins(values),
                values.bytes("api.heap", Range.bytes(64L << 20, 1L << 40)),
                publicUrl,
                LoginSettings.read(values, publicUrl));
    }

    private static Optional<URI> publicUrl(SettingReader values) {
        Optional<URI> url = url(values, "api.public-url")
                .map(given -> URI.create(given.toString().replaceFirst("/$", "")));
        if (url.filter(given -> !given.getRawPath().matches(PROXY_PATH)).isPresent())
            values.refuse(
                    "api.public-url",
                    "but its path may have only letters, digits, '-' and '_', and cannot begin with /api, /assets, /metrics or /p. Choose one like /mobula.");
        return url;
    }

    /** Empty if the setting is empty or refused. */
    static Optional<URI> url(SettingReader values, String key) {
        String text = values.text(key);
        if (text.isEmpty()) return Optional.empty();
        try {
            var url = new URI(text);
            if (text.matches("https?://[^?#@]+") && url.getHost() != null) return Optional.of(url);
        } catch (URISyntaxException _) {
            // refused below
        }
        values.refuse(key, "which is not a URL without a query. Write it like \"https://example.org/path\".");
        return Optional.empty();
    }

    private static Optional<ApiConfig.Port> port(SettingReader values) {
        if (values.is("api.port", "off")) return Optional.empty();
        if (values.isAuto("api.port")) return Optional.of(new ApiConfig.Port(ApiConfig.DEFAULT_PORT, false));
        return Optional.of(new ApiConfig.Port(values.integer("api.port", Range.of(0, 65_535)), true));
    }

    /** Reads a setting that is either {@code auto} or this word. */
    private static boolean isSetTo(SettingReader values, String key, String word) {
        if (!values.isAuto(key) && !values.is(key, word))
            values.refuse(key, "which is not a mode. Allowed are auto and " + word + ".");
        return values.is(key, word);
    }

    private static List<String> origins(SettingReader values) {
        List<String> origins = values.texts("api.allowed-origins");
        if (!origins.stream().allMatch(origin -> origin.matches(ORIGIN)))
            values.refuse(
                    "api.allowed-origins",
                    "which contains something other than an origin. Write each like https://tools.example.org:8443, in lower case and without a path.");
        return origins;
    }
}
