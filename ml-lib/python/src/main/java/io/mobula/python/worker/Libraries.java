package io.mobula.python.worker;

import io.mobula.api.spi.ThisProgram;
import io.mobula.python.project.Launch;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The slow libraries that the workers of one launch have imported, so that a new parent process can import them for all
 * later workers. Thread safe.
 */
final class Libraries {
    private static final Map<Launch, Libraries> OF_LAUNCH = new ConcurrentHashMap<>();

    static {
        ThisProgram.resetAtEachEnd(OF_LAUNCH::clear);
    }

    private List<String> modules = List.of();
    private boolean isGivenUp;

    private Libraries() {}

    static Libraries of(Launch launch) {
        return OF_LAUNCH.computeIfAbsent(launch, _ -> new Libraries());
    }

    static void forget(Launch launch) {
        OF_LAUNCH.remove(launch);
    }

    synchronized List<String> modules() {
        return modules;
    }

    synchronized void add(List<String> imported) {
        if (isGivenUp) return;
        modules = Stream.concat(modules.stream(), imported.stream()).distinct().toList();
    }

    /** A parent has not survived these imports, so each worker does its own. */
    synchronized void giveUp() {
        isGivenUp = true;
        modules = List.of();
    }
}
