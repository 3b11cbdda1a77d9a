package io.mobula.api.spi;

import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * The runtime's value codec, for files that later versions of a program read. It needs no session.
 *
 * <p>Thread safety: any thread. Failure: a {@link io.mobula.api.error.MobulaException} with the reason.
 */
public interface ArchiveCodec {
    /** The first byte of every encoded value. */
    byte MARK = (byte) 0xf5;

    /** Finds the codec. Throws {@code IllegalStateException} if it is not on the class path. */
    static ArchiveCodec find() {
        return ServiceLoader.load(ArchiveCodec.class, ArchiveCodec.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "Mobula's value codec is not on the class path. Add the dependency io.mobula:mobula-wire"));
    }

    /** Encodes a value that a reader with this class loader can decode. */
    byte[] write(Object value, ClassLoader classes);

    @Nullable
    Object read(byte[] bytes, ClassLoader classes);
}
