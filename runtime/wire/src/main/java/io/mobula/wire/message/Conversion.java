package io.mobula.wire.message;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/** Sends the values of a type as those of another type. */
public record Conversion<T, S>(Class<T> type, Class<S> sent, Function<T, S> encoder, Decoder<S, T> decoder) {
    public interface Decoder<S, T> {
        T apply(S sent) throws IOException;
    }

    /** Sends the values as Protobuf messages. */
    public static <T, P extends MessageLite> Optional<Conversion<?, ?>> toProtobuf(
            Class<T> type, Parser<P> parser, Function<T, P> encoder, Function<P, T> decoder) {
        return Optional.of(new Conversion<>(
                type,
                ByteString.class,
                value -> encoder.apply(value).toByteString(),
                bytes -> decoder.apply(parser.parseFrom(bytes))));
    }

    Object encode(Object value) {
        return encoder.apply(type.cast(value));
    }

    Object decode(Object value) throws IOException {
        return decoder.apply(sent.cast(value));
    }
}
