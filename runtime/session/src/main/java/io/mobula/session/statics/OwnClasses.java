package io.mobula.session.statics;

import io.mobula.api.spi.ClassFiles;
import io.mobula.api.spi.StaticState;
import java.net.URL;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells the program's classes from those of its libraries. A class is the program's if it lies in no jar, or if its
 * package begins like that of code that has written or submitted a body. Thread safety: any thread.
 */
final class OwnClasses {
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
        StackWalker.getInstance()
                .walk(frames -> frames.map(frame -> frame.getClassName().replace('.', '/'))
                        .filter(StaticState::mayBeSent)
                        .findFirst())
                .ifPresent(this::addPackageOf);
    }

    boolean contains(String internalName) {
        if (!StaticState.mayBeSent(internalName)) return false;
        if (prefixes.contains(ClassFiles.prefix(internalName))) return true;
        URL file = loader.getResource(internalName + ".class");
        return file != null
                && !file.getProtocol().equals("jar")
                && !file.getProtocol().equals("jrt");
    }
}
