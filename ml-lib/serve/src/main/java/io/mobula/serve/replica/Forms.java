package io.mobula.serve.replica;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.serve.Form;
import io.mobula.serve.Media;
import io.mobula.serve.http.HeaderValue;
import io.mobula.serve.infer.BadRequest;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.StringTokenizer;

/** Reads forms and queries. All methods throw {@link BadRequest} for malformed input. Source: RFC 7578. */
public final class Forms {
    private static final String MULTIPART = "multipart/form-data";
    private static final String URL_ENCODED = "application/x-www-form-urlencoded";
    private static final String TEXT = "text/plain";
    private static final int MAX_PARTS = 1_000;
    private static final int MAX_HEAD_BYTES = 8 << 10;
    private static final byte[] HEAD_END = "\r\n\r\n".getBytes(ISO_8859_1);

    private Forms() {}

    /** Failure: {@link WrongMediaType} if the body is not a form. */
    public static Form read(Media body) {
        HeaderValue type = HeaderValue.parse(body.type());
        return switch (type.main()) {
            case URL_ENCODED -> urlEncoded(body.bytes());
            case MULTIPART ->
                multipart(
                        body.bytes(),
                        type.parameter("boundary")
                                .filter(boundary -> !boundary.isEmpty())
                                .orElseThrow(() -> malformed("its Content-Type has no boundary")));
            default -> throw new WrongMediaType(MULTIPART + " or " + URL_ENCODED, body.type());
        };
    }

    /** Reads pairs such as {@code a=1&b=x+y}. */
    public static Form urlEncoded(byte[] pairs) {
        var parts = new ArrayList<Form.Part>();
        for (var each = new StringTokenizer(new String(pairs, ISO_8859_1), "&"); each.hasMoreTokens(); ) {
            String[] pair = each.nextToken().split("=", 2);
            var value = new Media(TEXT, unescaped(pair.length == 2 ? pair[1] : ""));
            add(parts, new Form.Part(text(unescaped(pair[0]), "A name"), Optional.empty(), value));
        }
        return new Form(parts);
    }

    private static byte[] unescaped(String text) {
        try {
            return URLDecoder.decode(text, ISO_8859_1).getBytes(ISO_8859_1);
        } catch (IllegalArgumentException e) {
            throw new BadRequest("A % is not followed by two hexadecimal digits. Write the character itself as %25");
        }
    }

    private static Form multipart(byte[] body, String boundary) {
        byte[] delimiter = ("\r\n--" + boundary).getBytes(ISO_8859_1);
        var parts = new ArrayList<Form.Part>();
        // At the start of the body, the delimiter has no line break before it.
        byte[] first = Arrays.copyOfRange(delimiter, 2, delimiter.length);
        int at = isAt(body, 0, first) ? first.length : find(body, 0, delimiter) + delimiter.length;
        while (!isAt(body, at, new byte[] {'-', '-'})) {
            int end = find(body, at, delimiter);
            int headEnd = find(body, at, HEAD_END);
            if (headEnd > end || headEnd - at > MAX_HEAD_BYTES) throw malformed("the headers of a part do not end");
            String head = text(Arrays.copyOfRange(body, at, headEnd), "A header of the form");
            add(parts, part(head, Arrays.copyOfRange(body, Math.min(headEnd + HEAD_END.length, end), end)));
            at = end + delimiter.length;
        }
        return new Form(parts);
    }

    private static Form.Part part(String head, byte[] content) {
        HeaderValue disposition =
                HeaderValue.parse(header(head, "Content-Disposition:").orElse(""));
        String name = disposition.parameter("name").orElseThrow(() -> malformed("a part has no name"));
        String type = header(head, "Content-Type:").orElse(TEXT);
        if (!HeaderValue.isMediaType(type)) throw malformed("the Content-Type of a part is not a media type");
        return new Form.Part(name, disposition.parameter("filename"), new Media(type, content));
    }

    private static Optional<String> header(String head, String start) {
        return head.lines()
                .filter(line -> line.regionMatches(true, 0, start, 0, start.length()))
                .map(line -> line.substring(start.length()).strip())
                .findFirst();
    }

    private static void add(List<Form.Part> parts, Form.Part part) {
        if (parts.size() == MAX_PARTS) throw new BadRequest("The request has more than " + MAX_PARTS + " fields");
        parts.add(part);
    }

    private static int find(byte[] body, int from, byte[] wanted) {
        for (int at = from; at < body.length; at++) if (body[at] == wanted[0] && isAt(body, at, wanted)) return at;
        throw malformed("it ends before its last boundary");
    }

    private static boolean isAt(byte[] body, int at, byte[] wanted) {
        return wanted.length <= body.length - at
                && Arrays.equals(body, at, at + wanted.length, wanted, 0, wanted.length);
    }

    private static BadRequest malformed(String why) {
        return new BadRequest("The form is malformed: " + why);
    }

    /** @param subject begins the message if the bytes are not UTF-8 */
    public static String text(byte[] bytes, String subject) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw new BadRequest(subject + " is not text in UTF-8");
        }
    }
}
