package io.mobula.workflow.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.workflow.Content;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/** Applies the headers that say how the body of an HTTP message is compressed and encoded. */
public final class HttpBody {
    private static final Pattern CHARSET = Pattern.compile("(?i);\\s*charset\\s*=\\s*[\"']?([^\"';\\s]+)");
    private static final List<String> KNOWN_CODINGS = List.of("gzip", "x-gzip", "deflate");
    private static final int PIECE_BYTES = 1 << 16;
    private static final int ZLIB_CHECK = 31;

    private HttpBody() {}

    /** Reads an answer, and undoes its {@code Content-Encoding} if that is gzip or deflate. */
    public static Content read(InputStream body, Map<String, List<String>> headers) throws IOException {
        Content content = Spool.read(body, "The answer");
        if (content.sizeBytes() == 0 || unknownCoding(headers).isPresent()) return content;
        for (String coding : codings(headers).reversed())
            content = coding.equals("deflate") ? inflate(content) : gunzip(content);
        return content;
    }

    private static Content gunzip(Content packed) throws IOException {
        try (var plain = new GZIPInputStream(packed.open(), PIECE_BYTES)) {
            return Spool.read(plain, "The unpacked answer");
        }
    }

    /** Some servers leave out the head of zlib, which the standard demands. */
    private static Content inflate(Content packed) throws IOException {
        byte[] head = packed.open().readNBytes(2);
        boolean hasHead = head.length == 2
                && (head[0] & 0x0f) == 8
                && (Byte.toUnsignedInt(head[0]) << Byte.SIZE | Byte.toUnsignedInt(head[1])) % ZLIB_CHECK == 0;
        try (var inflater = new Inflater(!hasHead);
                var plain = new InflaterInputStream(packed.open(), inflater, PIECE_BYTES)) {
            return Spool.read(plain, "The unpacked answer");
        }
    }

    private static List<String> codings(Map<String, List<String>> headers) {
        var codings = new ArrayList<String>();
        for (String line : headers.getOrDefault("content-encoding", List.of()))
            codings.addAll(List.of(line.strip().toLowerCase(Locale.ROOT).split("\\s*,\\s*", -1)));
        // Some stores put the charset into this header.
        codings.removeAll(List.of("", "identity", "none", "utf-8", "utf8"));
        return codings;
    }

    private static Optional<String> unknownCoding(Map<String, List<String>> headers) {
        return codings(headers).stream()
                .filter(coding -> !KNOWN_CODINGS.contains(coding))
                .findFirst();
    }

    /** Throws {@link IllegalStateException} if the answer is not valid text in the charset that it declares. */
    public static String text(Content body, Map<String, List<String>> headers) {
        if (body.sizeBytes() == 0) return "";
        unknownCoding(headers).ifPresent(coding -> {
            throw new IllegalStateException("The answer is compressed with " + coding + ", and only gzip and deflate"
                    + " are unpacked. Send the header Accept-Encoding: gzip, or pass the answer on as a file");
        });
        return body.text(charset(String.join(";", headers.getOrDefault("content-type", List.of()))));
    }

    /** The declared charset, or else UTF-8. Throws {@link IllegalStateException} if Java does not know it. */
    public static Charset charset(String contentType) {
        Matcher declared = CHARSET.matcher(contentType);
        try {
            return declared.find() ? Charset.forName(declared.group(1)) : UTF_8;
        } catch (IllegalArgumentException unknown) {
            throw new IllegalStateException(
                    "The Content-Type names the unknown charset " + declared.group(1) + ". Pass the body as bytes",
                    unknown);
        }
    }
}
