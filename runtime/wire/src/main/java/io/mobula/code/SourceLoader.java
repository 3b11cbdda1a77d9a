package io.mobula.code;

import io.mobula.api.spi.ThisProgram;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Loads the classes that {@code mobula run} has compiled from a source file. As with {@code java Program.java}, they and
 * the resources beside the source win over the class path.
 */
public final class SourceLoader extends ClassLoader {
    static {
        registerAsParallelCapable();
    }

    private static volatile Optional<SourceLoader> installed = Optional.empty();

    private final Path root;
    private final SortedMap<String, byte[]> classes;
    private final ProtectionDomain domain;

    private SourceLoader(ClassLoader parent, Path source, Path root, SortedMap<String, byte[]> classes)
            throws IOException {
        super(parent);
        this.root = root;
        this.classes = classes;
        domain = new ProtectionDomain(new CodeSource(source.toUri().toURL(), (CodeSigner[]) null), null, this, null);
    }

    /**
     * Makes these classes the program of this JVM, and their loader that of this thread.
     *
     * @param root the folder of the unnamed package
     * @param classes the class files by their paths, such as {@code shop/Main.class}
     */
    public static ClassLoader install(ClassLoader parent, Path source, Path root, SortedMap<String, byte[]> classes)
            throws IOException {
        var loader = new SourceLoader(parent, source, root, classes);
        ThisProgram.setProperty(
                SourceLaunch.SOURCE_FILE, source.toAbsolutePath().toString());
        Thread.currentThread().setContextClassLoader(loader);
        installed = Optional.of(loader);
        ThisProgram.resetAtEnd(() -> installed = Optional.empty());
        return loader;
    }

    /** Empty unless {@code mobula run} has started this JVM's program from a source file. */
    static Optional<SortedMap<String, byte[]>> classesOfThisJvm() {
        return installed.map(loader -> loader.classes);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        byte[] file = classes.get(name.replace('.', '/') + ".class");
        if (file == null) return getParent().loadClass(name);
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : defineClass(name, file, 0, file.length, domain);
        }
    }

    @Override
    public @Nullable URL getResource(String name) {
        URL own = findResource(name);
        return own != null ? own : getParent().getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        List<URL> all = Collections.list(getParent().getResources(name));
        URL own = findResource(name);
        if (own != null) all.addFirst(own);
        return Collections.enumeration(all);
    }

    /** Ignores class files beside the source, because this loader does not run them. */
    @Override
    protected @Nullable URL findResource(String name) {
        if (name.endsWith(".class"))
            return classes.containsKey(name) ? MemoryUrl.of("source", name, classes.get(name)) : null;
        try {
            Path file = root.resolve(name).normalize();
            return file.startsWith(root) && Files.exists(file) ? file.toUri().toURL() : null;
        } catch (InvalidPathException | MalformedURLException notAName) {
            return null;
        }
    }
}
