package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.reads.LoadedFiles;
import io.mobula.serve.util.RetriedCalls;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * Lets all replicas of a version be made from the same files of the project. The version remembers the digests of the files
 * that its Java factory has read, and a replica that has read other contents does not start (ADR 145).
 */
final class FactoryFiles {
    private FactoryFiles() {}

    /** Runs the factory of a replica. Its exceptions are passed on unchanged. */
    static Object create(String replica, Callable<Object> factory) throws Exception {
        Optional<LoadedFiles> watch = storage().flatMap(LoadedFiles::begin);
        if (watch.isEmpty()) return factory.call();
        try (LoadedFiles loaded = watch.get()) {
            Object made = factory.call();
            try {
                requireSame(replica, loaded.soFar());
                return made;
            } catch (RuntimeException refusal) {
                try (AutoCloseable _ = made instanceof AutoCloseable closeable ? closeable : null) {
                    throw refusal;
                }
            }
        }
    }

    private static Optional<RunStorage> storage() {
        try {
            return Optional.of(RunStorage.of(Mobula.current()));
        } catch (IllegalStateException | IllegalArgumentException noRuntime) {
            return Optional.empty();
        }
    }

    private static void requireSame(String replica, Map<String, String> files) {
        if (files.isEmpty()) return;
        Optional<ActorHandle<Controller>> controller =
                Mobula.current().withNamespace(Serve.NAMESPACE).find(Controller.class, Controller.NAME);
        Optional<String> changed =
                controller.flatMap(found -> RetriedCalls.get(() -> found.call(c -> c.hasRead(replica, files))));
        if (changed.isPresent())
            throw new IllegalStateException("The file " + changed.get()
                    + " is not the one that the first replica of this version has read. Deploy again, with the contents"
                    + " that you want. A version keeps the files that are given to file(…) or model(…)");
    }

    /**
     * The first of the later files that has other contents, or that was read in place of an earlier one. Any other
     * difference does not count, because the kernel also reports the files that other work has opened.
     */
    static Optional<String> firstChange(Map<String, String> earlier, Map<String, String> later) {
        var skipped = new TreeMap<>(earlier);
        skipped.keySet().removeAll(later.keySet());
        return later.keySet().stream()
                .sorted()
                .filter(file -> earlier.containsKey(file)
                        ? !earlier.get(file).equals(later.get(file))
                        : skipped.keySet().stream().anyMatch(other -> differInNumbers(file, other)))
                .findFirst();
    }

    /** As for a factory that takes the newest of {@code models/7.bin} and {@code models/8.bin}. */
    private static boolean differInNumbers(String one, String other) {
        return one.replaceAll("\\d+", "0").equals(other.replaceAll("\\d+", "0"));
    }
}
