package io.mobula.python.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The files that a project needs to load the code that a Python program has pickled: the program's version
 * of Python, and its cloudpickle. {@code mobula._snapshot.environment} makes them.
 */
public interface ProgramEnvironment {
    /** Only uv reads it. */
    String VERSION_FILE = ".python-version";

    String CLOUDPICKLE_FILE = ".mobula-cloudpickle.zip";

    /** The files for a project with requirements. */
    Map<String, byte[]> files() throws IOException;

    /** The files for a project without requirements. An upload gets none, because saved sweeps compare its files. */
    default Map<String, byte[]> filesWithoutRequirements() {
        return Map.of();
    }

    /** The environment of a running program, whose other files always travel. */
    static ProgramEnvironment of(Map<String, byte[]> files) {
        return new ProgramEnvironment() {
            @Override
            public Map<String, byte[]> files() {
                return files;
            }

            @Override
            public Map<String, byte[]> filesWithoutRequirements() {
                var needed = new HashMap<>(files);
                needed.remove(VERSION_FILE);
                return needed;
            }
        };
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
