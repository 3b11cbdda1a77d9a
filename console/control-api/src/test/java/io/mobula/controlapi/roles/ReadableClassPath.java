package io.mobula.controlapi.roles;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives the JVMs that this one starts a copy of the class path that every account can read. The build and Maven's
 * repository often lie in the home folder of root, which is closed to others.
 */
final class ReadableClassPath implements AutoCloseable {
    private static final String PROPERTY = "java.class.path";

    private final String original = System.getProperty(PROPERTY);
    private final Path folder = Files.createTempDirectory("mobula-classes");

    ReadableClassPath() throws IOException {
        var copies = new ArrayList<String>();
        for (String entry : original.split(File.pathSeparator, -1)) {
            Path source = Path.of(entry);
            if (!Files.exists(source)) continue;
            Path parent = Files.createDirectory(folder.resolve(Integer.toString(copies.size())));
            Path copy = parent.resolve(source.getFileName());
            for (Path file : within(source)) Files.copy(file, copy.resolve(source.relativize(file)));
            copies.add(copy.toString());
        }
        for (Path file : within(folder))
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        System.setProperty(PROPERTY, String.join(File.pathSeparator, copies));
    }

    private static List<Path> within(Path top) throws IOException {
        try (Stream<Path> files = Files.walk(top)) {
            return files.toList();
        }
    }

    @Override
    public void close() {
        System.setProperty(PROPERTY, original);
        try {
            for (Path file : within(folder).reversed()) Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
