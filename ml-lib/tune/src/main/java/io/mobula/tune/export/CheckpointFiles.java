package io.mobula.tune.export;

import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.ArchiveCodec;
import io.mobula.api.spi.ThisProgram;
import io.mobula.tune.SavedFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Writes the checkpoint of a trial to a file, and reads it. */
public final class CheckpointFiles {
    private CheckpointFiles() {}

    public static void write(Object checkpoint, Path file) throws IOException {
        if (checkpoint instanceof SavedFolder)
            throw new IOException(
                    "The checkpoint is a folder. Get it with checkpoint(SavedFolder.class), and call copyTo");
        try {
            ResultFiles.write(
                    file,
                    checkpoint instanceof byte[] bytes
                            ? bytes
                            : ArchiveCodec.find().write(checkpoint, loader(checkpoint.getClass())));
        } catch (MobulaException e) {
            throw new IOException("The checkpoint cannot be written to " + file + ": " + e.detail(), e);
        }
    }

    public static <S> S read(Path file, Class<S> type) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        if (type == byte[].class) return type.cast(bytes);
        if (bytes.length == 0 || bytes[0] != ArchiveCodec.MARK)
            throw new IOException(
                    file + " does not hold a " + type.getName() + ". If the checkpoint was a byte[], load it as one");
        try {
            Object value = Objects.requireNonNull(ArchiveCodec.find().read(bytes, loader(type)));
            if (type.isInstance(value)) return type.cast(value);
            throw new IOException(file + " holds a " + value.getClass().getName() + ", not a " + type.getName()
                    + ". Load it with the class of the reported checkpoint");
        } catch (MobulaException e) {
            throw new IOException(file + " cannot be read as a " + type.getName() + ": " + e.detail(), e);
        }
    }

    /** A type of the JDK, such as {@code List}, may contain the program's records. */
    private static ClassLoader loader(Class<?> type) {
        return Objects.requireNonNullElse(type.getClassLoader(), ThisProgram.loader(CheckpointFiles.class));
    }
}
