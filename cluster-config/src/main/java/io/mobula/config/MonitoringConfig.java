package io.mobula.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings for metrics, traces and the node's log.
 *
 * @param otlpEndpoint the collector to which control nodes push metrics; empty for none
 */
public record MonitoringConfig(Optional<URI> otlpEndpoint, Duration otlpInterval, LogFormat logFormat, Traces traces) {
    /** @param endpoint the collector to which all processes send spans; empty for none */
    public record Traces(Optional<URI> endpoint, double sampleRatio, Optional<String> serviceName) {}

    public enum LogFormat {
        TEXT,
        JSON
    }

    static MonitoringConfig read(SettingReader values) {
        boolean json = values.is("log.format", "json");
        if (!json && !values.is("log.format", "text"))
            values.refuse("log.format", "which is not a format. Allowed are text and json.");
        return new MonitoringConfig(
                endpoint(values, "metrics"),
                values.duration("metrics.otlp-interval", Range.time(Duration.ofSeconds(1), Duration.ofHours(1))),
                json ? LogFormat.JSON : LogFormat.TEXT,
                new Traces(
                        endpoint(values, "traces"),
                        values.number("traces.sample-ratio", Range.of(0.0, 1.0)),
                        Optional.of(values.text("traces.service-name")).filter(name -> !name.isBlank())));
    }

    private static Optional<URI> endpoint(SettingReader values, String signal) {
        String key = signal + ".otlp-endpoint";
        if (values.is(key, "")) return Optional.empty();
        Optional<URI> url = httpUrl(values.text(key));
        if (url.isEmpty())
            values.refuse(
                    key,
                    "which is not a URL. Write one like \"http://collector:4318/v1/%s\", without a password."
                            .formatted(signal));
        else if (signal.equals("metrics") && values.is("api.port", "off"))
            values.refuse(
                    key,
                    "but api.port is off, and the server of the control API sends the metrics. Set api.port = auto.");
        return url;
    }

    private static Optional<URI> httpUrl(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(url -> text.matches("https?://.*") && url.getHost() != null && url.getUserInfo() == null);
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }
}
