package io.mobula.code;

import io.mobula.api.spi.MobulaModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipFile;

/**
 * Distinguishes Mobula's own class path entries from those of a job.
 *
 * <p>An entry is Mobula's own if it has a marker class of the API, the configuration or a module of the runtime, and no
 * class outside {@code io.mobula}. A program packed into one jar with Mobula has both, and is shipped. Its copy of the
 * API is not used, because {@code io.mobula.api} always comes from the node.
 */
final class OwnCode {
    /** {@link JarKind} remembers what was found with this list. */
    private static final List<String> MARKERS = MobulaModule.markersExcept(MobulaModule.Kind.LIBRARY);

    private OwnCode() {}

    static boolean is(Path entry) {
        try {
            return Files.isDirectory(entry) ? isOwnFolder(entry) : isOwnJar(entry);
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static boolean isOwnFolder(Path folder) throws IOException {
        if (MARKERS.stream().noneMatch(marker -> Files.exists(folder.resolve(marker + ".class")))) return false;
        Path own = folder.resolve("io/mobula");
        try (var files = Files.walk(folder)) {
            return files.noneMatch(file ->
                    !file.startsWith(own) && isClass(folder.relativize(file).toString()));
        }
    }

    private static boolean isOwnJar(Path jar) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            if (MARKERS.stream().noneMatch(marker -> zip.getEntry(marker + ".class") != null)) return false;
            return zip.stream()
                    .noneMatch(entry -> !entry.getName().startsWith("io/mobula/") && isClass(entry.getName()));
        }
    }

    private static boolean isClass(String path) {
        return path.endsWith(".class") && !path.endsWith("module-info.class");
    }
}
