package io.mobula.wire.value;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.ArchiveCodec;
import java.lang.foreign.MemorySegment;
import org.jspecify.annotations.Nullable;

/** Encodes values with {@link ArchiveForms}, after a first byte that tells them from files of other formats. */
public final class ArchivedValues implements ArchiveCodec {
    private static final int MAX_BYTES = Integer.MAX_VALUE - 8;

    @Override
    public byte[] write(Object value, ClassLoader classes) {
        Layout layout = ValueCodec.forArchives(classes).layOut(value, RefsPort.NONE);
        if (layout.sizeBytes() >= MAX_BYTES)
            throw new ValueException(
                    ErrorCode.VALUE_TOO_LARGE, "The encoded value takes more than 2 GiB. Save it in parts", null);
        var bytes = new byte[1 + (int) layout.sizeBytes()];
        bytes[0] = MARK;
        layout.writeTo(MemorySegment.ofArray(bytes).asSlice(1));
        return bytes;
    }

    @Override
    public @Nullable Object read(byte[] bytes, ClassLoader classes) {
        if (bytes.length == 0 || bytes[0] != MARK)
            throw new ValueException(
                    ErrorCode.VALUE_CORRUPT,
                    "The bytes are not an archived value. Use the format that wrote them",
                    null);
        return ValueCodec.forArchives(classes).decode(new ByteSource(bytes, 1), RefsPort.NONE);
    }
}
