package io.mobula.python.serve;

import io.mobula.python.PythonValue;
import io.mobula.python.values.DataPickle;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;

/** A model that is a Python object. It travels as a file of its deployment, and each replica loads it for the constructor. */
public final class ModelValue {
    /** Stored deployments have this name, by which {@code mobula._values.models} knows the file. */
    public static final String FILE = "model.mobula-value";

    private static final long MAX_WRITE_BYTES = 1 << 20;

    private ModelValue() {}

    /** @param model a {@link PythonValue}, or plain data */
    public static void write(Object model, Path folder) throws IOException {
        MemorySegment bytes =
                model instanceof PythonValue pickle ? pickle.bytes() : DataPickle.write(model, "The model");
        try (var out = Files.newOutputStream(folder.resolve(FILE))) {
            for (long at = 0; at < bytes.byteSize(); at += MAX_WRITE_BYTES)
                out.write(bytes.asSlice(at, Math.min(bytes.byteSize() - at, MAX_WRITE_BYTES))
                        .toArray(ValueLayout.JAVA_BYTE));
        }
    }
}
