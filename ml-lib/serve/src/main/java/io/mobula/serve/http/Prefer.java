package io.mobula.serve.http;

import java.time.Duration;
import java.util.Optional;

/**
 * The preferences of RFC 7240 that a listener knows. The RFC asks servers to ignore unknown and malformed ones.
 *
 * @param patience how long the client waits for the answer before it prefers status 202
 */
public record Prefer(boolean respondAsync, Duration patience) {
    public static final String HEADER = "Prefer";

    public static Prefer of(Request request) {
        boolean respondAsync = false;
        Optional<Duration> patience = Optional.empty();
        for (String line : request.headers().getAll(HEADER)) {
            for (String preference : line.split(",", -1)) {
                String text = HeaderValue.parse(preference).main().replaceAll("[ \t\"]", "");
                if (text.equals("respond-async")) respondAsync = true;
                if (patience.isEmpty() && text.matches("wait=\\d{1,18}"))
                    patience = Optional.of(Duration.ofSeconds(Long.parseLong(text.substring("wait=".length()))));
            }
        }
        return new Prefer(respondAsync, patience.orElse(Duration.ZERO));
    }
}
