package io.mobula.code;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.Attributes;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Unpacks programs that contain their libraries as nested jars, as Spring Boot archives do. Only the launcher in the
 * archive could read these; the unpacked parts can be loaded like any class path.
 *
 * <p>A file is unpacked again only if it has changed. The folder is deleted when this JVM ends.
 */
final class NestedJars {
    private static final Attributes.Name CLASSES = new Attributes.Name("Spring-Boot-Classes");
    private static final Attributes.Name LIBRARIES = new Attributes.Name("Spring-Boot-Lib");
    private static final String PROVIDED = "-provided/";
    /**
     * The program's resources in META-INF stay at the top of the archive. The manifest, the signature and the services
     * there belong to the launcher.
     */
    private static final Pattern RESOURCE_AT_TOP =
            Pattern.compile("META-INF/(?!MANIFEST\\.MF$|[^/]*\\.(SF|RSA|DSA|EC)$|services/).*[^/]");

    private record Unpacked(FileTime modified, long sizeBytes, List<Path> parts) {}

    private static final Map<Path, Unpacked> UNPACKED = new ConcurrentHashMap<>();

    private NestedJars() {}

    static boolean areIn(ZipFile archive) throws IOException {
        return MainAttributes.find(archive, CLASSES).isPresent();
    }

    /** The jar with the program's classes, then its libraries. Empty if the file is an ordinary jar. */
    static List<Path> of(Path archive) throws IOException {
        try (var zip = new ZipFile(archive.toFile())) {
            Optional<String> classes = MainAttributes.find(zip, CLASSES);
            if (classes.isEmpty()) return List.of();
            FileTime modified = Files.getLastModifiedTime(archive);
            long size = Files.size(archive);
            Unpacked known = UNPACKED.get(archive);
            if (known != null && known.modified.equals(modified) && known.sizeBytes == size) return known.parts;
            String libraries = MainAttributes.find(zip, LIBRARIES).orElse("BOOT-INF/lib/");
            List<Path> parts = unpack(zip, archive.getFileName().toString(), classes.get(), libraries);
            UNPACKED.put(archive, new Unpacked(modified, size, parts));
            return parts;
        }
    }

    private static List<Path> unpack(ZipFile zip, String name, String classes, String libraries) throws IOException {
        String provided = libraries.substring(0, libraries.length() - 1) + PROVIDED;
        Scratch folder = Scratch.folder();
        var parts = new ArrayList<Path>();
        parts.add(classes(zip, classes, folder.file("classes of " + name)));
        for (ZipEntry entry : zip.stream().map(ZipEntry.class::cast).toList()) {
            String path = entry.getName();
            boolean isLibrary = path.startsWith(libraries) || path.startsWith(provided);
            if (!isLibrary || !path.endsWith(".jar")) continue;
            Path library = folder.file(path.substring(path.lastIndexOf('/') + 1));
            try (InputStream in = zip.getInputStream(entry)) {
                Files.copy(in, library);
            }
            parts.add(library);
        }
        return List.copyOf(parts);
    }

    private static Path classes(ZipFile zip, String prefix, Path jar) throws IOException {
        SortedMap<String, ZipEntry> files = new TreeMap<>();
        zip.stream()
                .filter(entry -> RESOURCE_AT_TOP.matcher(entry.getName()).matches())
                .forEach(entry -> files.put(entry.getName(), entry));
        zip.stream()
                .filter(entry -> !entry.isDirectory() && entry.getName().startsWith(prefix))
                .forEach(entry -> files.put(entry.getName().substring(prefix.length()), entry));
        try (OutputStream out = Files.newOutputStream(jar);
                var writer = new PlainJarWriter(out)) {
            for (var file : files.entrySet()) {
                try (InputStream in = zip.getInputStream(file.getValue())) {
                    writer.add(file.getKey(), in.readAllBytes());
                }
            }
        }
        return jar;
    }
}
