package io.mobula.python.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The files that a project with requirements needs to load the code that a Python program has pickled: the program's version
 * of Python, and its cloudpickle. {@code mobula._snapshot.environment} makes them.
 */
public interface ProgramEnvironment {
    Map<String, byte[]> files() throws IOException;

    static ProgramEnvironment ofBase64(Map<String, String> encoded) {
        var files = new HashMap<String, byte[]>();
        encoded.forEach((name, text) -> files.put(name, Base64.getDecoder().decode(text)));
        return () -> files;
    }

    /** Has no files unless the project is an upload with pickled code. */
    static ProgramEnvironment ofUpload(Path project) {
        return () -> {
            Path folder = project.resolve(".mobula/environment");
            var files = new HashMap<String, byte[]>();
            if (!Files.isDirectory(folder)) return files;
            try (Stream<Path> entries = Files.list(folder)) {
                for (Path file : entries.toList())
                    files.put(folder.relativize(file).toString(), Files.readAllBytes(file));
            }
            return files;
        };
    }
}
