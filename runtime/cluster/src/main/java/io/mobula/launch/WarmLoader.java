package io.mobula.launch;

import io.mobula.reuse.JvmState;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;

/** Loads one program's class path in a warm JVM, and shows each class to {@link JvmState}. */
public final class WarmLoader extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    public WarmLoader(List<Path> entries) throws IOException {
        super(new URL[0]);
        // The system class loader names its entries by their canonical paths too.
        for (Path entry : entries)
            addURL(entry.toFile().getCanonicalFile().toPath().toUri().toURL());
        JvmState.expectCollected(this, "the program's class loader");
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        Class<?> found = super.findClass(name);
        // This also makes close() remove the jar from the JDK's cache for URLs.
        try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            JvmState.inspect(name, file == null ? new byte[0] : file.readAllBytes());
        } catch (IOException unreadable) {
            JvmState.changedForGood(name + " cannot be checked: " + unreadable);
        }
        return found;
    }
}
