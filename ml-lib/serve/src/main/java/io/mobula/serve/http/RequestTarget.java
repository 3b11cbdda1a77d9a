package io.mobula.serve.http;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The path and query from the first line of a request. For example, {@code /a%20b?c=1} has the path {@code /a b} and the query {@code c=1}.
 *
 * @param path the decoded path. Only {@code %2F} stays encoded, because a decoded slash would divide the path
 * @param rawPath the path as it was sent. Bytes outside ASCII get percent signs
 * @param query the undecoded query without its question mark; empty if there is none
 */
public record RequestTarget(String path, String rawPath, String query) {
    private static final String SLASH = "%2F";

    /**
     * Parses {@code /path} or {@code http://host/path}. Returns empty if the path has an invalid escape, is not UTF-8 or contains control characters.
     *
     * @param target the text from the request, with one character for each byte
     */
    public static Optional<RequestTarget> parse(String target) {
        String local = withoutHost(target);
        int mark = local.indexOf('?');
        String query = mark < 0 ? "" : local.substring(mark + 1);
        String raw = mark < 0 ? local : local.substring(0, mark);
        if (isPlain(raw)) return Optional.of(new RequestTarget(raw, raw, query));
        return decode(raw, SLASH).map(path -> new RequestTarget(path, inAscii(raw), query));
    }

    /** Adds percent signs to a text that has one character for each byte. */
    public static String inAscii(String raw) {
        var ascii = new StringBuilder(raw.length());
        for (int i = 0; i < raw.length(); i++) {
            char c = raw.charAt(i);
            if (c > ' ' && c < 0x7F) ascii.append(c);
            else ascii.append("%%%02X".formatted((int) c));
        }
        return ascii.toString();
    }

    /** Decodes the path of a route in the same way as the paths of requests, so that the two can be compared. */
    public static String decoded(String path) {
        return decoded(path, SLASH);
    }

    /** Decodes one segment of a path, including its encoded slashes. */
    static String decodedSegment(String segment) {
        return decoded(segment, "/");
    }

    private static String decoded(String path, String slash) {
        if (path.indexOf('%') < 0) return path;
        byte[] asSent = path.getBytes(StandardCharsets.UTF_8);
        return decode(new String(asSent, StandardCharsets.ISO_8859_1), slash).orElse(path);
    }

    private static String withoutHost(String target) {
        if (target.startsWith("/")) return target;
        int scheme = target.indexOf("://");
        if (scheme < 0) return target;
        for (int i = scheme + 3; i < target.length(); i++) {
            if (target.charAt(i) == '/') return target.substring(i);
            if (target.charAt(i) == '?') return "/" + target.substring(i);
        }
        return "/";
    }

    private static Optional<String> decode(String path, String slash) {
        if (isPlain(path)) return Optional.of(path);
        var bytes = new ByteArrayOutputStream(path.length());
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            if (c != '%') {
                bytes.write(c);
                continue;
            }
            int value = i + 2 < path.length() ? (hex(path.charAt(i + 1)) << 4) | hex(path.charAt(i + 2)) : -1;
            if (value < 0) return Optional.empty();
            if (value == '/') bytes.writeBytes(slash.getBytes(StandardCharsets.US_ASCII));
            else bytes.write(value);
            i += 2;
        }
        return text(bytes.toByteArray());
    }

    private static boolean isPlain(String path) {
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            if (c == '%' || c <= ' ' || c >= 0x7F) return false;
        }
        return true;
    }

    /** The value of a hexadecimal digit, or -1 for other characters. */
    private static int hex(char c) {
        return c > 'f' ? -1 : Character.digit(c, 16);
    }

    private static Optional<String> text(byte[] bytes) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return text.chars().anyMatch(Character::isISOControl) ? Optional.empty() : Optional.of(text);
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }
}
