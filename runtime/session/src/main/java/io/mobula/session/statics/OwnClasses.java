package io.mobula.session.statics;

import io.mobula.api.spi.ClassFiles;
import io.mobula.api.spi.StaticState;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;

/**
 * Tells the program's classes from those of its libraries. A class is the program's if it lies in no jar, or if its
 * package begins like that of code that has written or submitted a body. Thread safety: any thread.
 */
final class OwnClasses {
    private static final String SUFFIX = ".class";
    /** A folder on the class path may be a whole home directory. */
    private static final int MAX_LISTED_FILES = 100_000;

    private final Map<String, List<String>> listed = new HashMap<>();
    private final ClassLoader loader;
    private final Set<String> prefixes = ConcurrentHashMap.newKeySet();

    OwnClasses(ClassLoader loader) {
        this.loader = loader;
    }

    static String internalName(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    void addPackageOf(String internalName) {
        prefixes.add(ClassFiles.prefix(internalName));
    }

    /** Adds the package of the code that has called Mobula on this thread. */
    void addCaller() {
        callers().stream()
                .findFirst()
                .ifPresent(frame -> addPackageOf(frame.getClassName().replace('.', '/')));
    }

    /** The methods that have called Mobula on this thread. */
    static List<StackTraceElement> callers() {
        return Arrays.stream(Thread.currentThread().getStackTrace())
                .filter(frame -> StaticState.mayBeSent(frame.getClassName()))
                .toList();
    }

    /** The program's classes in the folders of the class path, and in the jars of its packages and of these classes. */
    synchronized Set<String> list(Collection<String> known) {
        var names = new TreeSet<String>();
        Stream.of(Stream.of(""), prefixes.stream(), known.stream().map(name -> name + SUFFIX))
                .flatMap(resources -> resources)
                .forEach(resource -> loader.resources(resource)
                        .forEach(
                                url -> names.addAll(listed.computeIfAbsent(url + resource, _ -> list(url, resource)))));
        return names;
    }

    private List<String> list(URL url, String resource) {
        try {
            if (url.getProtocol().equals("jar") && url.openConnection() instanceof JarURLConnection jar) {
                jar.setUseCaches(false);
                try (var file = jar.getJarFile()) {
                    return classesIn(file.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> prefixes.contains(ClassFiles.prefix(name))));
                }
            }
            if (!url.getProtocol().equals("file") || resource.endsWith(SUFFIX)) return List.of();
            Path folder = Path.of(url.toURI());
            try (Stream<Path> files = Files.walk(folder)) {
                return classesIn(files.limit(MAX_LISTED_FILES)
                        .map(file ->
                                resource + folder.relativize(file).toString().replace(File.separatorChar, '/')));
            }
        } catch (IOException | UncheckedIOException | URISyntaxException unreadable) {
            return List.of(); // nodes cannot get these classes either
        }
    }

    private static List<String> classesIn(Stream<String> files) {
        return files.filter(file -> file.endsWith(SUFFIX))
                .map(file -> file.substring(0, file.length() - SUFFIX.length()))
                .toList();
    }

    boolean contains(String internalName) {
        if (!StaticState.mayBeSent(internalName)) return false;
        if (prefixes.contains(ClassFiles.prefix(internalName))) return true;
        URL file = loader.getResource(internalName + SUFFIX);
        return file != null
                && !file.getProtocol().equals("jar")
                && !file.getProtocol().equals("jrt");
    }
}
