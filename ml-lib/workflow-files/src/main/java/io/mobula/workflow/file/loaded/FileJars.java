package io.mobula.workflow.file.loaded;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;

/** The jars that the key {@code class-path} names, on top of the classes of the command. */
public final class FileJars extends URLClassLoader {
    public FileJars() {
        super(new URL[0], FileJars.class.getClassLoader());
    }

    /** Spares callers a conversion, for which the JVM would load this class. An executor is not kept after that. */
    public ClassLoader asLoader() {
        return this;
    }

    public void add(List<URL> jars) {
        jars.forEach(this::addURL);
    }
}
