package io.mobula.session;

import io.mobula.api.spi.system.ShutdownTask;
import io.mobula.system.LazyLogger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The work of an embedded program that would outlive the program on a cluster. One warning names it when the session
 * closes, or else when the JVM ends. Thread safety: any thread.
 */
public final class StoppedWork {
    private static final int MAX_NAMES = 5;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

    // Guarded by this.
    private SortedMap<String, SortedMap<String, BooleanSupplier>> byKind = new TreeMap<>();
    private @Nullable ShutdownTask atExit;

    /** See {@link io.mobula.api.spi.RunStorage#nameAtEnd}. */
    public synchronized void add(String kind, String name, BooleanSupplier isActive) {
        byKind.computeIfAbsent(kind, _ -> new TreeMap<>()).put(name, isActive);
        if (atExit == null) atExit = ShutdownTask.register("mobula-stopped-work", LONGEST_WAIT, this::warn);
    }

    void warn() {
        var parts = new StringBuilder();
        take().forEach((kind, work) -> {
            work.values().removeIf(isActive -> !isActive.getAsBoolean());
            if (!work.isEmpty()) parts.append(kind + ": " + listed(List.copyOf(work.keySet())) + ". ");
        });
        if (parts.isEmpty()) return;
        LazyLogger.of(StoppedWork.class)
                .warn("This program is embedded, so this work stops with it. " + parts
                        + "To keep it going, set MOBULA_ADDRESS to a cluster");
    }

    private synchronized Map<String, SortedMap<String, BooleanSupplier>> take() {
        if (atExit != null) atExit.close();
        var all = byKind;
        byKind = new TreeMap<>();
        return all;
    }

    private static String listed(List<String> names) {
        return names.size() <= MAX_NAMES
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_NAMES)) + " and " + (names.size() - MAX_NAMES) + " more";
    }
}
