package io.mobula.serve.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.mobula.serve.Media;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Carries a body with its media type from a listener to a replica, as one array: the type, a line feed, and the body. */
public final class TypedBody {
    private TypedBody() {}

    public static byte[] pack(Request request) {
        byte[] type = request.header("Content-Type").orElse(Media.UNKNOWN).getBytes(ISO_8859_1);
        return ByteBuffer.allocate(type.length + 1 + request.body().length)
                .put(type)
                .put((byte) '\n')
                .put(request.body())
                .array();
    }

    public static String type(byte[] packed) {
        int end = 0;
        while (packed[end] != '\n') end++;
        return new String(packed, 0, end, ISO_8859_1);
    }

    public static Media unpack(byte[] packed) {
        String type = type(packed);
        return new Media(type, Arrays.copyOfRange(packed, type.length() + 1, packed.length));
    }
}
