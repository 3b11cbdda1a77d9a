package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.api.TaskContext;
import io.mobula.api.spi.ShutdownTask;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Removes the deployments that a program has added to a cluster, if Ctrl-C or SIGTERM ends it outside {@link Serve#await}.
 * A deployment that the program has only updated stays, because it may be about to call {@link Serve#keep}.
 */
final class SignalGuard {
    private final Set<String> added = ConcurrentHashMap.newKeySet();
    private final Consumer<Set<String>> removal;
    private volatile @Nullable ShutdownTask task;

    SignalGuard(Consumer<Set<String>> removal) {
        this.removal = removal;
    }

    /** Has no effect when embedded, where deployments end with the program, or in a task, whose process belongs to a node. */
    void start(Mobula mobula, Duration limit) {
        if (!isInTask() && !FunctionCheck.isEmbedded(mobula))
            task = ShutdownTask.register("serve-signal", limit, this::removeAtSignal);
    }

    /** Notes the name before its deploy, if the cluster has no such deployment. */
    void deploys(String name, Supplier<ServeStatus> cluster) {
        if (task == null || added.contains(name)) return;
        if (cluster.get().deployments().stream().noneMatch(there -> there.name().equals(name))) added.add(name);
    }

    void removed(String name) {
        added.remove(name);
    }

    /** Waits for a removal that has begun, because the caller may close the session next. */
    synchronized void stop() {
        ShutdownTask registered = task;
        if (registered != null) registered.close();
        task = null;
    }

    private synchronized void removeAtSignal() {
        if (endsBySignal()) removal.accept(Set.copyOf(added));
    }

    /** Shutdown hooks also run after {@code main} and {@code System.exit}. Only for a signal, the JDK's handler waits for them. */
    private static boolean endsBySignal() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().startsWith("java.lang.Terminator"));
    }

    private static boolean isInTask() {
        try {
            var _ = TaskContext.current();
            return true;
        } catch (IllegalStateException outside) {
            return false;
        }
    }
}
