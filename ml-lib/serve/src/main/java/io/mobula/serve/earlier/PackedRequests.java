package io.mobula.serve.earlier;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.RouteRequest;
import io.mobula.serve.http.RouteRequest.Field;
import io.mobula.serve.routing.SubmittedRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Releases up to 0.5.0 packed all parts of a submitted request into its input. It is encrypted and its step has its digest, so it is opened only when the step runs. */
public final class PackedRequests implements SubmittedRequest.Reader {
    @Override
    public SubmittedRequest.Content read(SubmittedRequest request) {
        RouteKey route = RouteTexts.key(request.route());
        byte[] input = request.input();
        return new SubmittedRequest.Content(
                route,
                switch (route.kind()) {
                    case JSON -> plain(route, "", List.of(), input);
                    case QUERY -> plain(route, new String(input, ISO_8859_1), List.of(), new byte[0]);
                    case MEDIA -> withType(route, input);
                    case TYPED, WHOLE, SERVER, OPENAI -> withHead(input);
                });
    }

    private static RouteRequest plain(RouteKey route, String query, List<Field> headers, byte[] body) {
        return new RouteRequest(route.method(), route.path(), query, List.of(), headers, body);
    }

    /** The array has the media type, a line feed, and the body. */
    private static RouteRequest withType(RouteKey route, byte[] packed) {
        int end = 0;
        while (packed[end] != '\n') end++;
        var type = new Field("content-type", new String(packed, 0, end, ISO_8859_1));
        return plain(route, "", List.of(type), Arrays.copyOfRange(packed, end + 1, packed.length));
    }

    /** The array has the length of the head in four bytes, the head, and the body. The lines of the head are the method, the target, {@code =name value} for each path parameter, and {@code :name value} for each header. */
    private static RouteRequest withHead(byte[] packed) {
        int headBytes = ByteBuffer.wrap(packed).getInt();
        String[] lines = new String(packed, Integer.BYTES, headBytes, UTF_8).split("\n", -1);
        var parameters = new ArrayList<Field>();
        var headers = new ArrayList<Field>();
        for (int i = 2; i < lines.length; i++) {
            String[] words = lines[i].substring(1).split(" ", 2);
            (lines[i].charAt(0) == '=' ? parameters : headers).add(new Field(words[0], words[1]));
        }
        String[] target = lines[1].split("\\?", 2);
        byte[] body = Arrays.copyOfRange(packed, Integer.BYTES + headBytes, packed.length);
        return new RouteRequest(lines[0], target[0], target.length > 1 ? target[1] : "", parameters, headers, body);
    }
}
