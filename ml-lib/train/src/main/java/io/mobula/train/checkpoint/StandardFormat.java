package io.mobula.train.checkpoint;

import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.ArchiveCodec;
import io.mobula.api.spi.Migration;
import io.mobula.api.spi.ThisProgram;
import io.mobula.train.checkpoint.CheckpointException.Reason;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** See {@link CheckpointFormat#standard()}. */
enum StandardFormat implements CheckpointFormat {
    STANDARD;

    private static volatile @Nullable ArchiveCodec found;

    @Override
    public String id() {
        return "standard-1";
    }

    @Override
    public byte[] write(Object value) {
        try {
            return codec().write(value, loader(value.getClass()));
        } catch (MobulaException refused) {
            throw notWritable(value, refused.detail(), refused);
        } catch (OutOfMemoryError tooLarge) {
            throw notWritable(
                    value,
                    "its encoded form does not fit into this JVM's memory. Raise -Xmx, or report a part of it from each rank",
                    tooLarge);
        }
    }

    private static ArchiveCodec codec() {
        ArchiveCodec known = found;
        if (known == null) found = known = ArchiveCodec.find();
        return known;
    }

    private static CheckpointException notWritable(Object value, String why, Throwable cause) {
        return new CheckpointException(
                Reason.NOT_WRITABLE, "A " + value.getClass().getName() + " cannot be a checkpoint: " + why, cause);
    }

    /**
     * Chooses the class loader for a value. A type of the JDK, such as {@code List}, may contain the program's records;
     * then the program's loader is used.
     */
    private static ClassLoader loader(Class<?> root) {
        ClassLoader own = root.getClassLoader();
        return own == null ? ThisProgram.loader(StandardFormat.class) : own;
    }

    @Override
    public <S> S read(Class<S> type, byte[] bytes) {
        try {
            Object value = bytes.length > 0 && bytes[0] == ArchiveCodec.MARK
                    ? codec().read(bytes, loader(type))
                    : Migration.get().checkpoint(bytes, loader(type));
            if (type.isInstance(value)) return type.cast(value);
            String found = value == null ? "null" : value.getClass().getName();
            throw new CheckpointException(
                    Reason.NOT_READABLE,
                    "The checkpoint holds a " + found + ", not a " + type.getTypeName()
                            + ". Load it with the class of the reported value",
                    null);
        } catch (MobulaException refused) {
            throw new CheckpointException(
                    Reason.NOT_READABLE,
                    "The checkpoint cannot be read as a " + type.getName() + " of this program: " + refused.detail(),
                    refused);
        } catch (IOException e) {
            throw new CheckpointException(
                    Reason.NOT_READABLE,
                    "The checkpoint cannot be read as a " + type.getName() + " of this program: " + e.getMessage()
                            + ". Load it with the classes it was written with",
                    e);
        }
    }
}
