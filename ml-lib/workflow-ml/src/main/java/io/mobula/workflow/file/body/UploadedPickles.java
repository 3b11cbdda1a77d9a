package io.mobula.workflow.file.body;

import io.mobula.python.PythonValue;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the inputs that the Python client has pickled. They are files beside the uploaded code, and the JSON input only
 * lists them. Loading a pickle runs code, so no text from a webhook or a pipe may ever become one.
 */
public final class UploadedPickles {
    private static final String KEY = ".pickles";

    /** No Python project includes a folder of this name. */
    private static final Path FOLDER = Path.of(".mobula", "inputs");

    private UploadedPickles() {}

    /** Replaces the list by a {@link PythonValue} for each input. Throws {@link IllegalArgumentException}. */
    public static @Nullable Object addTo(@Nullable Object input, Path upload) {
        if (!(input instanceof Map<?, ?> given) || !(given.get(KEY) instanceof List<?> listed)) return input;
        var all = new LinkedHashMap<Object, @Nullable Object>(given);
        all.remove(KEY);
        for (int i = 0; i < listed.size(); i++) {
            if (!(listed.get(i) instanceof Map<?, ?> entry
                    && entry.get("input") instanceof String name
                    && entry.get("type") instanceof String type)) return input; // the check then refuses the key
            all.put(name, new PythonValue(type, read(upload.resolve(FOLDER).resolve(String.valueOf(i)), name)));
        }
        return all;
    }

    private static MemorySegment read(Path file, String name) {
        try (var channel = FileChannel.open(file)) {
            return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), Arena.ofAuto());
        } catch (IOException missing) {
            throw new IllegalArgumentException(
                    "The input \"%s\" is a pickle, and %s cannot be read. Start the run with the Python client"
                            .formatted(name, file),
                    missing);
        }
    }
}
