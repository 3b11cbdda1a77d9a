package io.mobula.serve;

import io.mobula.api.spi.PrintableText;
import io.mobula.serve.http.HeaderValue;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A body that is not converted from or to JSON, such as an image or a recording. A route with this input takes requests of any media type. A route that returns or emits it answers with its bytes.
 *
 * <p>The bytes are not copied, so they must not change afterwards.
 *
 * @param type the value of the header {@code Content-Type}, such as {@code image/png}; {@value #UNKNOWN} if a request has none
 */
@SuppressWarnings("ArrayRecordComponent") // equals and hashCode compare the contents
public record Media(String type, byte[] bytes) {
    /** The type of bytes whose format is not known. */
    public static final String UNKNOWN = "application/octet-stream";

    /** Failure: {@code IllegalArgumentException} if the type is not a media type. */
    public Media {
        if (!HeaderValue.isMediaType(type))
            throw new IllegalArgumentException(
                    "\"" + PrintableText.of(type) + "\" is not a media type such as image/png");
        Objects.requireNonNull(bytes, "bytes");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Media that && type.equals(that.type) && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return 31 * type.hashCode() + Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return type + ", " + bytes.length + " bytes";
    }
}
