package io.mobula.code;

import io.mobula.api.spi.MobulaModule;
import io.mobula.api.spi.system.ProcessVariables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The {@link LibraryLoader}s of an executor that runs one job after another. Thread safety: any thread. */
public final class LibraryLoaders {
    /** No loader is ever unloaded. Programs in Java and in Python have different class paths, so one is too few. */
    private static final int MAX_LOADERS = 3;

    /** Further jars that the libraries load. The runtime configures a job's Logback. */
    private static final Set<String> FURTHER_JARS =
            Set.of("jakarta.activation-api", "jakarta.mail-api", "logback-classic", "logback-core", "mobula-migration");

    /** These differ from job to job, and no library keeps them. */
    private static final Set<String> PROPERTIES_OF_JOB = Set.of("user.dir", ProcessVariables.JOB_TOKEN_PROPERTY);

    /** All that a library may read once, when its classes are initialised. */
    private record Setup(List<Path> nodeJars, Map<Object, Object> properties, List<Object> defaults) {
        static Setup now(List<Path> nodeJars) {
            List<Object> defaults = List.of(
                    TimeZone.getDefault().getID(), Locale.getDefault(), Locale.getDefault(Locale.Category.FORMAT));
            var properties = new HashMap<>(System.getProperties());
            properties.keySet().removeAll(PROPERTIES_OF_JOB);
            return new Setup(nodeJars, properties, defaults);
        }
    }

    private record Loaded(Setup setup, LibraryLoader loader) {}

    private static final AtomicReference<@Nullable LibraryLoaders> OFFERED = new AtomicReference<>();

    private final List<Loaded> all = new ArrayList<>();

    /** Lets one job have a lasting loader. Call it only while nothing of an earlier job is left in this JVM. */
    public void offerToNextJob() {
        OFFERED.set(this);
    }

    /** Whether the classes of this jar of the node may last. The node's class path may also have jars of users. */
    static boolean lasts(Path jar) {
        String name = jar.getFileName().toString();
        return Engine.isJar(name)
                || EngineLibrary.ALL.stream().anyMatch(library -> library.hasJar(name))
                || MobulaModule.isJarOf(MobulaModule.Kind.RUNTIME, LibraryName.of(name))
                || FURTHER_JARS.contains(LibraryName.of(name));
    }

    /**
     * Empty if the job must load the libraries itself.
     *
     * @param own the job's entries that are not among the node's jars
     */
    static Optional<LibraryLoader> take(List<Path> nodeJars, List<CodeEntry> own) throws IOException {
        LibraryLoaders offered = OFFERED.getAndSet(null);
        // Logback would read that file only for the first job.
        if (offered == null || System.getProperty("logback.configurationFile") != null) return Optional.empty();
        return offered.choose(nodeJars, own);
    }

    private synchronized Optional<LibraryLoader> choose(List<Path> nodeJars, List<CodeEntry> own) throws IOException {
        Setup setup = Setup.now(nodeJars);
        for (Loaded known : all)
            if (known.setup.equals(setup) && known.loader.suits(own)) return Optional.of(known.loader);
        if (all.size() >= MAX_LOADERS) return Optional.empty();
        var jars = new ArrayList<CodeEntry>();
        for (Path jar : nodeJars) jars.add(CodeEntry.open(jar));
        var loader = new LibraryLoader(jars);
        if (!loader.suits(own)) {
            for (CodeEntry jar : jars) jar.close();
            return Optional.empty();
        }
        all.add(new Loaded(setup, loader));
        return Optional.of(loader);
    }
}
