package io.mobula.code;

import io.mobula.code.SuppliedLibraries.Driver;
import io.mobula.code.SuppliedLibraries.Shipped;
import io.mobula.reuse.JvmState;
import java.io.Closeable;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Loads the classes of one job in one process (CODE-4): from the job's own jars, the JDK, {@code io.mobula.api} and the
 * {@link SuppliedLibraries}.
 *
 * <p>The order is that of the program's own JVM: JDK classes come from the JDK, all others from the first entry that
 * has them. The job sees no other classes of the process, so it gets its own versions of libraries, including logging.
 */
public final class JobLoader extends ClassLoader implements Closeable {
    static {
        registerAsParallelCapable();
    }

    /**
     * The log configuration for jobs that bring Logback without one: warnings to standard error. Logback's own default
     * would log everything. A job with the runtime's jars configures the same in code, which is faster.
     */
    private static final String LOG_CONFIGURATION = "logback.xml";

    /** The file name of that configuration. */
    public static final String QUIET_LOG = "job-logback.xml";

    private record Part(CodeEntry entry, ProtectionDomain domain) {}

    private final String job;
    private final List<Part> parts = new ArrayList<>();
    private final String whereLooked;
    private final List<Path> paths;
    private final @Nullable ReceivedSnippets snippets;

    /** A shutdown hook still loads classes after the job. The jars are then closed when this loader is collected. */
    private volatile boolean mayHaveHooks;

    private JobLoader(String job, List<CodeEntry> entries, List<Shipped> code) throws IOException {
        super("job " + job, JobParent.INSTANCE);
        this.job = job;
        JvmState.expectCollected(this, "the class loader of job " + job);
        for (CodeEntry entry : entries) {
            var source = new CodeSource(entry.location(), (Certificate[]) null);
            parts.add(new Part(entry, new ProtectionDomain(source, null, this, null)));
        }
        whereLooked = LoadFailures.listed(code.stream().map(Shipped::name).toList());
        paths = code.stream().flatMap(jar -> jar.path().stream()).toList();
        Optional<byte[]> shell =
                entries.isEmpty() ? Optional.empty() : entries.getFirst().read(JShellCode.SHELL_FILE);
        snippets = shell.map(id -> new ReceivedSnippets(new String(id, StandardCharsets.US_ASCII), this))
                .orElse(null);
    }

    /** The jars and folders that the job has shipped, in their order. */
    public List<Path> paths() {
        return paths;
    }

    /** The snippets that this loader has received; null unless the job's program runs in jshell. */
    @Nullable
    ReceivedSnippets snippets() {
        return snippets;
    }

    /** Loads from jars and folders without packing them. Used to load a driver's own class path a second time. */
    public static JobLoader ofPaths(String job, List<Path> entries) throws IOException {
        List<Shipped> code = entries.stream()
                .map(path -> new Shipped(path.getFileName().toString(), Optional.of(path)))
                .toList();
        return open(job, code, Driver.RUNS_SHIPPED_ENGINE, new LocalJars(List.of()));
    }

    /**
     * Loads the running program's classes a second time, including those launched from a source file. Like {@link
     * ShippedCode#ofThisJvm}, must be called on a thread that runs the program's code.
     */
    public static JobLoader ofThisJvm(String job, ClassLoader program) throws IOException {
        var entries = new ArrayList<Path>();
        Optional<byte[]> shell = JShellCode.jar(program);
        if (shell.isPresent()) entries.add(Files.write(Scratch.folder().file("jshell.jar"), shell.get()));
        Optional<byte[]> source = SourceLaunch.jar();
        if (source.isPresent()) entries.add(Files.write(Scratch.folder().file("source file.jar"), source.get()));
        entries.addAll(ClassPathScan.ofThisJvm(program));
        return ofPaths(job, entries);
    }

    static JobLoader open(String job, List<Shipped> code, Driver driver, LocalJars nodeJars) throws IOException {
        List<CodeEntry> entries = SuppliedLibraries.open(code, driver, nodeJars);
        try {
            return new JobLoader(job, entries, code);
        } catch (IOException e) {
            for (CodeEntry opened : entries) opened.close();
            throw e;
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (snippets != null && name.equals(SnippetLinks.class.getName())) return SnippetLinks.class;
        if (snippets != null && JShellCode.is(name)) {
            byte[] bytes = snippets.toDefine(name);
            JvmState.inspect(name, bytes);
            return defineClass(name, bytes, 0, bytes.length);
        }
        String path = name.replace('.', '/') + ".class";
        try {
            for (Part part : parts) {
                Optional<byte[]> bytes = part.entry.read(path);
                if (bytes.isPresent()) return define(name, bytes.get(), part);
            }
        } catch (IOException | IllegalStateException unreadable) {
            throw LoadFailures.unreadable(job, name, unreadable);
        }
        throw LoadFailures.notShipped(job, name, whereLooked);
    }

    private Class<?> define(String name, byte[] bytes, Part part) throws IOException {
        definePackageOf(name, part);
        JvmState.inspect(name, bytes);
        JvmState.definedForJob(name);
        if (!mayHaveHooks && PoolTexts.has(bytes, Set.of("addShutdownHook"))) mayHaveHooks = true;
        byte[] checked = ExitCalls.refused(bytes);
        try {
            return defineClass(name, checked, 0, checked.length, part.domain);
        } catch (UnsupportedClassVersionError tooNew) {
            throw LoadFailures.tooNew(job, ClassVersion.of(name, bytes), tooNew);
        }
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
            Optional<URL> url = urlIn(part, name);
            if (url.isPresent()) return url.get();
        }
        if (name.equals(LOG_CONFIGURATION)) return JobLoader.class.getResource(QUIET_LOG);
        return snippets == null ? null : snippets.resource(name);
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        return Collections.enumeration(
                parts.stream().flatMap(part -> urlIn(part, name).stream()).toList());
    }

    private static Optional<URL> urlIn(Part part, String name) {
        try {
            return part.entry.url(name);
        } catch (IllegalStateException closed) {
            return Optional.empty();
        }
    }

    /** Closes the jars. Loaded classes continue to work, but no further ones are found. */
    @Override
    public void close() throws IOException {
        if (mayHaveHooks) return;
        var failures = new ArrayList<IOException>();
        for (Part part : parts) {
            try {
                part.entry.close();
            } catch (IOException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) throw failures.getFirst();
    }

    @Override
    public String toString() {
        return "loader of job " + job;
    }
}
