package io.mobula.migration.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Releases up to 0.5.0 packed all parts of a submitted request into its input. It is encrypted and its step has its digest, so it is opened only when the step runs. */
public final class PackedRequests {
    private final Components none;

    private PackedRequests(ClassLoader loader) {
        none = new Components(loader, Map.of());
    }

    /** Returns the {@code Content} of a decrypted {@code SubmittedRequest}. */
    public static Object content(Record request) {
        return new PackedRequests(request.getClass().getClassLoader())
                .read((String) Components.of(request, "route"), (byte[]) Components.of(request, "input"));
    }

    private Object read(String routeText, byte[] input) {
        Object route = RouteTexts.key(none, routeText);
        Components request = none.empty()
                .with("method", Components.of(route, "method"))
                .with("rawPath", Components.of(route, "path"))
                .with("query", "")
                .with("pathParameters", List.of())
                .with("headers", List.of())
                .with("body", input);
        switch (((Enum<?>) Components.of(route, "kind")).name()) {
            case "JSON" -> {}
            case "QUERY" -> request.with("query", new String(input, ISO_8859_1)).with("body", new byte[0]);
            case "MEDIA" -> addType(request, input);
            default -> addHead(request, input);
        }
        return none.empty()
                .with("route", route)
                .with("request", request.make("http.RouteRequest"))
                .make("routing.SubmittedRequest$Content");
    }

    private Object field(String name, String value) {
        return none.empty().with("name", name).with("value", value).make("http.RouteRequest$Field");
    }

    /** The array has the media type, a line feed, and the body. */
    private void addType(Components request, byte[] packed) {
        int end = 0;
        while (packed[end] != '\n') end++;
        Object type = field("content-type", new String(packed, 0, end, ISO_8859_1));
        request.with("headers", List.of(type)).with("body", Arrays.copyOfRange(packed, end + 1, packed.length));
    }

    /** The array has the length of the head in four bytes, the head, and the body. The lines of the head are the method, the target, {@code =name value} for each path parameter, and {@code :name value} for each header. */
    private void addHead(Components request, byte[] packed) {
        int headBytes = ByteBuffer.wrap(packed).getInt();
        String[] lines = new String(packed, Integer.BYTES, headBytes, UTF_8).split("\n", -1);
        var parameters = new ArrayList<Object>();
        var headers = new ArrayList<Object>();
        for (int i = 2; i < lines.length; i++) {
            String[] words = lines[i].substring(1).split(" ", 2);
            (lines[i].charAt(0) == '=' ? parameters : headers).add(field(words[0], words[1]));
        }
        String[] target = lines[1].split("\\?", 2);
        byte[] body = Arrays.copyOfRange(packed, Integer.BYTES + headBytes, packed.length);
        request.with("method", lines[0])
                .with("rawPath", target[0])
                .with("query", target.length > 1 ? target[1] : "")
                .with("pathParameters", parameters)
                .with("headers", headers)
                .with("body", body);
    }
}
