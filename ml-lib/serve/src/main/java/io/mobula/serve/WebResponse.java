package io.mobula.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.serve.http.Answer;
import io.mobula.serve.http.HeaderValue;
import io.mobula.serve.http.Headers;
import io.mobula.serve.replica.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP answer with its own status and headers. Every route can return one in place of its result.
 *
 * {@snippet :
 * return WebResponse.of(201).header("Location", "/notes/" + id).json(note);
 * }
 *
 * <p>A {@link StreamRoute} can emit one as its first element. With a body, it is the whole answer. Without a body, its status and headers are sent at once, and the further elements are the body: {@code byte[]} that are sent unchanged if it has a {@code Content-Type}, and otherwise values that are sent as JSON.
 *
 * <p>Text and JSON are sent as UTF-8. With such a body, a type {@code text/…} gets that charset, and another charset throws {@code IllegalArgumentException}.
 *
 * <p>A status from 500 counts as a failure of the deployment. Immutable: each method returns a new value.
 */
public final class WebResponse {
    private static final String CONTENT_TYPE = "content-type";

    private final int status;
    private final Map<String, List<String>> headers;
    private final byte @Nullable [] body;
    private final boolean isUtf8;

    private WebResponse(int status, Map<String, List<String>> headers, byte @Nullable [] body, boolean isUtf8) {
        this.status = status;
        this.headers = headers;
        this.body = body;
        this.isUtf8 = isUtf8;
    }

    /** An answer without headers and without a body. Failure: {@code IllegalArgumentException} unless the status is from 200 to 599. */
    public static WebResponse of(int status) {
        if (status < 200 || status > 599)
            throw new IllegalArgumentException("The status of an answer is " + status + ": it must be from 200 to 599");
        return new WebResponse(status, Map.of(), null, false);
    }

    /**
     * Adds a header. A repeated name gives a further line, as {@code Set-Cookie} needs it; only {@code Content-Type} is replaced.
     *
     * <p>Failure: {@code IllegalArgumentException} if the name is malformed, if the value has a line break or another character that HTTP cannot carry, or if only the listener may set the header, such as {@code Content-Length} and {@code Connection}.
     */
    public WebResponse header(String name, String value) {
        Headers.checkForAnswer(name, value);
        String key = name.toLowerCase(Locale.ROOT);
        var values = new ArrayList<>(key.equals(CONTENT_TYPE) ? List.of() : headers.getOrDefault(key, List.of()));
        values.add(isUtf8 && key.equals(CONTENT_TYPE) ? typeOfUtf8(value.strip()) : value.strip());
        var all = new LinkedHashMap<>(headers);
        all.put(key, values);
        return new WebResponse(status, Headers.copyOf(all), body, isUtf8);
    }

    private static String typeOfUtf8(String type) {
        HeaderValue parsed = HeaderValue.parse(type);
        String charset = parsed.parameters().get("charset");
        if (charset == null)
            return parsed.main().startsWith("text/") ? type + (type.endsWith(";") ? "" : ";") + " charset=utf-8" : type;
        if (charset.equalsIgnoreCase("utf-8") || charset.equalsIgnoreCase("utf8")) return type;
        throw new IllegalArgumentException("Text is sent as UTF-8, but the Content-Type names " + charset
                + ". Encode the body, and pass it to bytes(…)");
    }

    /** Sets the body to the JSON of a value. The {@code Content-Type} is {@code application/json}, unless one is set. */
    public WebResponse json(@Nullable Object value) {
        return withBody("application/json", Json.write(value)).markedAsUtf8();
    }

    /** Sets the body to a text in UTF-8. The {@code Content-Type} is {@code text/plain}, unless one is set. */
    public WebResponse text(String text) {
        return withBody("text/plain", text.getBytes(UTF_8)).markedAsUtf8();
    }

    /** Sets the body to bytes, which are not copied. The {@code Content-Type} is {@value Media#UNKNOWN}, unless one is set. */
    public WebResponse bytes(byte[] bytes) {
        return withBody(Media.UNKNOWN, bytes);
    }

    private WebResponse withBody(String defaultType, byte[] bytes) {
        if (bytes.length > 0 && !Answer.allowsBody(status))
            throw new IllegalArgumentException("An answer with status " + status + " cannot have a body");
        boolean needsType = bytes.length > 0 && !headers.containsKey(CONTENT_TYPE);
        return new WebResponse(status, needsType ? header(CONTENT_TYPE, defaultType).headers : headers, bytes, false);
    }

    private WebResponse markedAsUtf8() {
        var marked = new WebResponse(status, headers, body, true);
        List<String> type = headers.get(CONTENT_TYPE);
        return type == null ? marked : marked.header(CONTENT_TYPE, type.getFirst());
    }

    public int status() {
        return status;
    }

    /** All headers by their names in lower case. */
    public Map<String, List<String>> headers() {
        return headers;
    }

    /** Empty if no body was set. */
    public Optional<byte[]> body() {
        return Optional.ofNullable(body);
    }

    /** The status and the size. The headers may contain secrets, so they are left out. */
    @Override
    public String toString() {
        return "status " + status + (body == null ? "" : ", " + body.length + " bytes");
    }
}
