package io.mobula.submit;

import io.mobula.code.Scratch;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes invalid signatures from jars. A jar that was packed from several others may contain their signatures, which
 * no longer match; the JVM then refuses all its classes.
 */
final class JarSignature {
    private static final Pattern FILE = Pattern.compile("META-INF/[^/]+\\.(SF|RSA|DSA|EC)", Pattern.CASE_INSENSITIVE);

    private JarSignature() {}

    /**
     * Returns the same jar, or a copy without its signatures if they do not match. The copy is deleted when this JVM
     * ends.
     */
    static Path withoutInvalidSignatures(Path jar) throws IOException {
        if (!hasInvalidSignatures(jar)) return jar;
        Path copy = Scratch.folder().file(jar.getFileName().toString());
        try (OutputStream out = Files.newOutputStream(copy)) { // a writable copy, even if the jar is not writable
            Files.copy(jar, out);
        }
        // This file system copies the other entries without compressing them again.
        try (FileSystem entries = FileSystems.newFileSystem(copy);
                Stream<Path> files = Files.list(entries.getPath("META-INF"))) {
            for (Path file : files.toList())
                if (FILE.matcher("META-INF/" + file.getFileName()).matches()) Files.delete(file);
        }
        return copy;
    }

    /** Whether the jar's signatures do not match. The JVM checks them when it reads the first class. */
    private static boolean hasInvalidSignatures(Path jar) throws IOException {
        try (var file = new JarFile(jar.toFile())) {
            if (file.stream().noneMatch(entry -> FILE.matcher(entry.getName()).matches())) return false;
            Iterator<JarEntry> classes = file.stream()
                    .filter(entry -> entry.getName().endsWith(".class"))
                    .iterator();
            Optional<JarEntry> first = classes.hasNext() ? Optional.of(classes.next()) : Optional.empty();
            if (first.isEmpty()) return false;
            try (InputStream in = file.getInputStream(first.get())) {
                in.readAllBytes();
            }
            return false;
        } catch (SecurityException misfit) {
            return true;
        }
    }
}
