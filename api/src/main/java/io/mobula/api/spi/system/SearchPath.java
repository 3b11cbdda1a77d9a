package io.mobula.api.spi.system;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the tools that Mobula itself starts, such as uv or podman. */
public final class SearchPath {
    private SearchPath() {}

    /**
     * Finds a program by its name or its absolute path. Relative folders are skipped.
     *
     * @param folders as in the variable {@code PATH}
     */
    public static Optional<Path> find(String program, String folders) {
        return Stream.of(folders.split(File.pathSeparator, -1))
                .flatMap(folder -> resolve(folder, program))
                .filter(file -> file.isAbsolute() && Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    private static Stream<Path> resolve(String folder, String program) {
        try {
            return Stream.of(Path.of(folder).resolve(program));
        } catch (InvalidPathException unusable) {
            return Stream.empty(); // such as a name that the locale cannot encode
        }
    }
}
