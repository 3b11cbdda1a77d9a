package io.mobula.serve.http;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An HTTP response with its complete body. The body is not copied, so its bytes must not change afterwards. */
@SuppressWarnings("ArrayRecordComponent") // bytes are handed over, never compared
public record Answer(int status, String contentType, List<Header> headers, byte[] body) {
    private static final String JSON = "application/json";

    /** The media type of an answer that names none. */
    public static final String NO_TYPE = "";

    public static final int RETRY_AFTER_SECONDS = 1;
    private static final byte[] EMPTY = {};

    /** A header of the response. */
    public record Header(String name, String value) {}

    public Answer {
        headers = List.copyOf(headers);
    }

    public static Answer json(int status, byte[] body) {
        return new Answer(status, JSON, List.of(), body);
    }

    public static Answer json(int status, String body) {
        return json(status, body.getBytes(StandardCharsets.UTF_8));
    }

    /** Status 503, for a request that the client may send again soon. */
    public static Answer unavailable(String why) {
        return error(503, why).retryAfter(RETRY_AFTER_SECONDS);
    }

    public static Answer empty(int status) {
        return new Answer(status, JSON, List.of(), EMPTY);
    }

    /** Creates an error response with the body {@code {"error": "…"}}, the format of the Open Inference Protocol. */
    public static Answer error(int status, String message) {
        return json(status, "{\"error\":" + quoted(message) + "}");
    }

    /** Whether HTTP allows a body with this status. */
    public static boolean allowsBody(int status) {
        return status != 204 && status != 205 && status != 304;
    }

    /** The first value of one of its {@link #headers}. */
    public Optional<String> header(String name) {
        return headers.stream()
                .filter(header -> header.name.equalsIgnoreCase(name))
                .map(Header::value)
                .findFirst();
    }

    /** Returns a copy with one more header. */
    public Answer with(String name, String value) {
        var next = new ArrayList<>(headers);
        next.add(new Header(name, value));
        return new Answer(status, contentType, next, body);
    }

    /** Returns a copy that asks the client to try again after this many seconds. */
    public Answer retryAfter(int seconds) {
        return with("Retry-After", Integer.toString(seconds));
    }

    private static String quoted(String text) {
        var out = new StringBuilder(text.length() + 2).append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') out.append('\\').append(c);
            else if (c < ' ') out.append("\\u%04x".formatted((int) c));
            else out.append(c);
        }
        return out.append('"').toString();
    }
}
