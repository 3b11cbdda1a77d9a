package io.mobula.serve.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.serve.WebRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Carries a request from a listener to a replica as one array, so that the calls between them stay those of earlier releases.
 *
 * <p>The array has the length of the head in four bytes, the head in UTF-8, and the body. The lines of the head are the method, the target, {@code =name value} for each path parameter, and {@code :name value} for each header. None of them can contain a line feed.
 */
public final class PackedRequest {
    private PackedRequest() {}

    /** @param wanted chooses headers by their names in lower case */
    public static byte[] pack(Request request, Predicate<String> wanted) {
        var head = new StringBuilder(256).append(request.sentMethod()).append('\n');
        head.append(request.rawPath());
        if (!request.query().isEmpty()) head.append('?').append(request.query());
        request.pathParameters()
                .forEach((name, value) ->
                        head.append("\n=").append(name).append(' ').append(value));
        for (Map.Entry<String, String> header : request.headers()) {
            String name = header.getKey().toLowerCase(Locale.ROOT);
            if (wanted.test(name) && !endsAtListener(name))
                head.append("\n:").append(name).append(' ').append(header.getValue());
        }
        byte[] text = head.toString().getBytes(UTF_8);
        return ByteBuffer.allocate(Integer.BYTES + text.length + request.body().length)
                .putInt(text.length)
                .put(text)
                .put(request.body())
                .array();
    }

    /** The listener has already decompressed the body, and has answered {@code Expect}. */
    private static boolean endsAtListener(String name) {
        return Headers.isOfConnection(name) || name.equals("content-encoding") || name.equals("expect");
    }

    public static WebRequest unpack(byte[] packed) {
        return head(packed).withBody(Arrays.copyOfRange(packed, bodyStart(packed), packed.length));
    }

    public static int bodyStart(byte[] packed) {
        return Integer.BYTES + ByteBuffer.wrap(packed).getInt();
    }

    /** The request without its body. */
    public static WebRequest head(byte[] packed) {
        String[] lines =
                new String(packed, Integer.BYTES, ByteBuffer.wrap(packed).getInt(), UTF_8).split("\n", -1);
        var parameters = new LinkedHashMap<String, String>();
        var headers = new LinkedHashMap<String, List<String>>();
        for (int i = 2; i < lines.length; i++) {
            int space = lines[i].indexOf(' ');
            String name = lines[i].substring(1, space);
            String value = lines[i].substring(space + 1);
            if (lines[i].charAt(0) == '=') parameters.put(name, value);
            else headers.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
        }
        return WebRequest.of(lines[0], lines[1]).withPathParameters(parameters).withHeaders(headers);
    }
}
