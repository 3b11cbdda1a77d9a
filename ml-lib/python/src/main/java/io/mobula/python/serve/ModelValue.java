package io.mobula.python.serve;

import io.mobula.python.PythonValue;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A model that is a Python object. It travels as a file of its deployment, and each replica loads it for the constructor. */
public final class ModelValue {
    /** Stored deployments have this name, by which {@code mobula._worker.models} knows the file. */
    public static final String FILE = "model.mobula-value";

    private static final long MAX_WRITE_BYTES = 16 << 20;

    private ModelValue() {}

    public static void write(PythonValue model, Path folder) throws IOException {
        try (var out = FileChannel.open(folder.resolve(FILE), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            MemorySegment rest = model.bytes();
            while (rest.byteSize() > 0)
                rest = rest.asSlice(out.write(rest.asSlice(0, Math.min(rest.byteSize(), MAX_WRITE_BYTES)).asByteBuffer()));
        }
    }
}
