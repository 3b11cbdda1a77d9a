package io.mobula.code;

import java.io.IOException;
import java.net.URL;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A class loader below {@link JobParent} that reads classes and resources from a list of jars and folders. */
abstract sealed class EntryLoader extends ClassLoader permits JobLoader, LibraryLoader {
    static {
        registerAsParallelCapable();
    }

    /**
     * The log configuration for jobs that bring Logback without one: warnings to standard error. Logback's own default
     * would log everything. A job with the runtime's jars configures the same in code, which is faster.
     */
    private static final String LOG_CONFIGURATION = "logback.xml";

    record Part(CodeEntry entry, ProtectionDomain domain) {
        /** Empty also after the jar was closed. */
        Optional<URL> url(String name) {
            try {
                return entry.url(name);
            } catch (IllegalStateException closed) {
                return Optional.empty();
            }
        }
    }

    final List<Part> parts = new ArrayList<>();

    EntryLoader(String name, List<CodeEntry> entries) {
        super(name, JobParent.INSTANCE);
        for (CodeEntry entry : entries) {
            var source = new CodeSource(entry.location(), (Certificate[]) null);
            parts.add(new Part(entry, new ProtectionDomain(source, null, this, null)));
        }
    }

    static String fileOf(String className) {
        return className.replace('.', '/') + ".class";
    }

    final Class<?> define(String name, byte[] bytes, Part part) throws IOException {
        definePackageOf(name, part);
        byte[] checked = ExitCalls.refused(bytes);
        return defineClass(name, checked, 0, checked.length, part.domain);
    }

    private void definePackageOf(String name, Part part) throws IOException {
        int dot = name.lastIndexOf('.');
        if (dot < 0) return;
        String packageName = name.substring(0, dot);
        if (getDefinedPackage(packageName) != null) return;
        try {
            PackageFacts.of(part.entry.manifest(), packageName).define(packageName, this::definePackage);
        } catch (IllegalArgumentException definedMeanwhile) {
            // Another thread has defined the package meanwhile; both would define it in the same way.
        }
    }

    @Override
    protected @Nullable URL findResource(String name) {
        for (Part part : parts) {
            Optional<URL> url = part.url(name);
            if (url.isPresent()) return url.get();
        }
        PrivateResources.refuseIfWithheld(
                name, mark -> parts.stream().anyMatch(part -> part.url(mark).isPresent()));
        return name.equals(LOG_CONFIGURATION) ? JobLoader.class.getResource(JobLoader.QUIET_LOG) : null;
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        return Collections.enumeration(
                parts.stream().flatMap(part -> part.url(name).stream()).toList());
    }
}
