package io.mobula.api.spi;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Enumeration;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the methods of {@link ClassLoader} with these names in the classes of a job. On a node, the system class loader
 * lacks the program's class path.
 */
public final class SystemResources {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private SystemResources() {}

    public static @Nullable URL getSystemResource(String name) {
        return STACK.getCallerClass().getClassLoader().getResource(name);
    }

    public static Enumeration<URL> getSystemResources(String name) throws IOException {
        return STACK.getCallerClass().getClassLoader().getResources(name);
    }

    public static @Nullable InputStream getSystemResourceAsStream(String name) {
        return STACK.getCallerClass().getClassLoader().getResourceAsStream(name);
    }
}
