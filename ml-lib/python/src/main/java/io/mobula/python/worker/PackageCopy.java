package io.mobula.python.worker;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** Copies the Python package {@code mobula} out of this module's jar, because Python cannot import from a class path. */
final class PackageCopy {
    private static final String SCRIPT = """
            if __name__ == "__main__":
                import sys

                if sys.version_info < (3, 10):
                    sys.exit("Mobula needs Python 3.10 or later, and this is " + sys.version.split()[0])
                from mobula._worker.processes import main

                main(*sys.argv[1:])
            """;

    private PackageCopy() {}

    /** Returns the script that starts a parent process. */
    static Path into(Path folder) throws IOException {
        URL marker = Objects.requireNonNull(PackageCopy.class.getResource("/mobula/py.typed"));
        try {
            if (marker.openConnection() instanceof JarURLConnection jar) {
                try (FileSystem entries =
                        FileSystems.newFileSystem(Path.of(jar.getJarFileURL().toURI()))) {
                    copy(entries.getPath("mobula"), folder.resolve("mobula"));
                }
            } else {
                copy(Objects.requireNonNull(Path.of(marker.toURI()).getParent()), folder.resolve("mobula"));
            }
        } catch (URISyntaxException | FileSystemNotFoundException unusual) {
            throw new IOException("mobula-python must be a jar or a folder of its own, but is at " + marker, unusual);
        }
        return Files.writeString(folder.resolve("mobula_worker.py"), SCRIPT);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".py")).toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                Files.createDirectories(Objects.requireNonNull(target.getParent()));
                Files.copy(file, target);
            }
        }
    }
}
