package io.mobula.code;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Finds the jars and folders with a job's code, in the order of the class path.
 *
 * <p>Entries that belong to Mobula itself ({@link OwnCode}) and to the JDK are not shipped; all others are. This
 * includes libraries that Mobula also uses, because a job cannot see the node's own. Nodes of the same distribution
 * already have them ({@link CodeStore}).
 */
public final class ClassPathScan {
    private final Set<Path> seen = new HashSet<>();
    private final SequencedSet<Path> shipped = new LinkedHashSet<>();
    private final Path javaHome;
    private final Path currentFolder;

    private ClassPathScan(Path javaHome, Path currentFolder) {
        this.javaHome = real(javaHome);
        this.currentFolder = currentFolder;
    }

    private static ClassPathScan here() {
        return new ClassPathScan(
                Path.of(System.getProperty("java.home")), Path.of("").toAbsolutePath());
    }

    /**
     * The entries of the running JVM to ship: class path, module path, and entries added by a server or a build tool.
     *
     * @param program the class loader of the program
     */
    public static List<Path> ofThisJvm(ClassLoader program) {
        String classPath = System.getProperty("java.class.path", "");
        // A program launched from its source file has "." as class path without asking for it. SourceLaunch ships its
        // classes.
        if (SourceLaunch.isRunning() && classPath.equals(".")) classPath = "";
        var scan = here();
        scan.addPaths(classPath, System.getProperty("jdk.module.path", ""));
        scan.addLoader(program);
        return scan.shipped();
    }

    /** The given entries and those named in their manifests, without the ones that every node has. */
    public static List<Path> of(List<Path> entries) {
        var scan = here();
        entries.forEach(scan::add);
        return scan.shipped();
    }

    static List<Path> scan(String classPath, String modulePath, Path javaHome, Path currentFolder) {
        var scan = new ClassPathScan(javaHome, currentFolder);
        scan.addPaths(classPath, modulePath);
        return scan.shipped();
    }

    private List<Path> shipped() {
        return List.copyOf(shipped);
    }

    private void addPaths(String classPath, String modulePath) {
        if (!classPath.isEmpty())
            for (String entry : classPath.split(File.pathSeparator, -1))
                if (entry.isEmpty()) addCurrentFolder();
                else addElement(entry);
        for (String entry : modulePath.split(File.pathSeparator, -1)) addModules(entry);
    }

    /** Adds the entries of a class loader. Parents come first, because they are asked first. */
    private void addLoader(@Nullable ClassLoader loader) {
        if (loader == null) return;
        addLoader(loader.getParent());
        if (!(loader instanceof URLClassLoader ofUrls)) return;
        for (URL url : ofUrls.getURLs()) {
            if (!"file".equals(url.getProtocol())) continue;
            try {
                add(Path.of(url.toURI()));
            } catch (URISyntaxException | IllegalArgumentException unescaped) {
                addElement(url.getPath());
            }
        }
    }

    /**
     * Handles an empty element, which means the current folder to the JVM. It usually comes from a superfluous
     * separator. The folder is therefore added only if it contains the main class or classes without a package;
     * otherwise a whole project with its data could be shipped.
     */
    private void addCurrentFolder() {
        String main = System.getProperty("sun.java.command", "").split("\\s+", 2)[0];
        try (Stream<Path> files = Files.list(currentFolder)) {
            if (Files.exists(currentFolder.resolve(main.replace('.', '/') + ".class"))
                    || files.anyMatch(file -> file.toString().endsWith(".class"))) add(currentFolder);
        } catch (IOException | InvalidPathException unreadable) {
            // The JVM cannot read the folder either.
        }
    }

    private void addElement(String element) {
        if (element.isEmpty()) return;
        try {
            add(Path.of(element));
        } catch (InvalidPathException notAPath) {
            // The JVM ignores elements that it cannot read, and so does the scan.
        }
    }

    /** Adds an element of the module path: a module as a jar or folder, or a folder of modules. */
    private void addModules(String element) {
        Path path = Path.of(element);
        if (element.isEmpty() || !Files.isDirectory(path) || Files.exists(path.resolve("module-info.class"))) {
            addElement(element);
            return;
        }
        try (Stream<Path> modules = Files.list(path)) {
            modules.filter(module ->
                            module.toString().endsWith(".jar") || Files.exists(module.resolve("module-info.class")))
                    .sorted()
                    .forEach(this::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void add(Path entry) {
        if (!Files.exists(entry)) return;
        Path path = real(entry);
        if (path.startsWith(javaHome) || !seen.add(path)) return;
        if (!Files.isRegularFile(path)) {
            addUnlessOwn(path);
            return;
        }
        JarKind kind = JarKind.of(path);
        if (kind == JarKind.PLAIN) shipped.add(path);
        else if (kind == JarKind.WITH_OTHERS) addWithOthers(path);
    }

    private void addWithOthers(Path jar) {
        List<Path> nested = nested(jar);
        if (nested.isEmpty()) addUnlessOwn(jar);
        else nested.forEach(this::addUnlessOwn);
        namedInManifest(jar).forEach(this::add);
    }

    private void addUnlessOwn(Path entry) {
        if (!OwnCode.is(entry)) shipped.add(entry);
    }

    private static List<Path> nested(Path jar) {
        try {
            return NestedJars.of(jar);
        } catch (IOException notAJar) {
            return List.of();
        }
    }

    /** The class path in a jar's own manifest. */
    public static List<Path> namedInManifest(Path jar) {
        try (var file = new ZipFile(jar.toFile())) {
            Optional<String> classPath = MainAttributes.find(file, Attributes.Name.CLASS_PATH);
            if (classPath.isEmpty()) return List.of();
            var named = new ArrayList<Path>();
            for (String reference : classPath.get().trim().split("\\s+", -1)) {
                try {
                    URI uri = jar.toUri().resolve(reference);
                    if ("file".equals(uri.getScheme())) named.add(Path.of(uri));
                } catch (IllegalArgumentException notAPath) {
                    // The JVM ignores invalid paths, too.
                }
            }
            return named;
        } catch (IOException notAJar) {
            return List.of();
        }
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException gone) {
            return path.toAbsolutePath().normalize();
        }
    }
}
