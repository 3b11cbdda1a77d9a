package io.mobula.bench;

import java.nio.file.Path;

/**
 * The folders that the benchmarks use, as absolute paths.
 *
 * @param root the clone whose build is measured
 * @param programs the sources of the measured programs
 * @param cache the folder into which peers are installed
 * @param work a temporary folder for compiled programs
 */
record Folders(Path root, Path programs, Path cache, Path work) {
    /** Reads the system properties that {@code mobula bench} sets. */
    static Folders with(Path work) {
        return new Folders(
                property("root", ""),
                property("programs", "benchmarks/programs"),
                property("cache", "benchmarks/target"),
                work.toAbsolutePath());
    }

    /** The folder from which Python imports the package {@code mobula} of the clone. */
    Path pythonPackage() {
        return root.resolve("ml-lib/python/src/main/python");
    }

    private static Path property(String name, String otherwise) {
        return Path.of(System.getProperty("mobula.bench." + name, otherwise)).toAbsolutePath();
    }
}
