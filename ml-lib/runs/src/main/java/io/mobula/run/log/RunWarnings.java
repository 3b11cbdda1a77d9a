package io.mobula.run.log;

import io.mobula.api.spi.SecretMask;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Turns the warnings of a decider into lines of the run's log. A step gets each {@link Wording} once, so neither the
 * items of a map nor a code replay repeat a warning. Thread safety: any thread.
 */
public final class RunWarnings {
    private static final ScopedValue<Consumer<String>> LISTENER = ScopedValue.newInstance();
    private static final String PREFIX = "Warning: ";
    private static final int MAX_FOR_ONE_STEP = 20;

    private final RunStore store;
    private final String id;

    // Guarded by this. The keys are the paths of steps without numbers.
    private final Map<String, Set<String>> wordings = new HashMap<>();
    private boolean hasReadLog;

    public RunWarnings(RunStore store, String id) {
        this.store = store;
        this.id = id;
    }

    /** Logs a warning. If this thread decides a run, the log of that run gets it too. */
    public static void warn(Logger log, String text) {
        log.warn(text);
        if (LISTENER.isBound()) LISTENER.get().accept(text);
    }

    /** Binds the listener that hears each {@link #warn} of a thread. */
    public static ScopedValue.Carrier heardBy(Consumer<String> listener) {
        return ScopedValue.where(LISTENER, listener);
    }

    /**
     * The event that the caller must write; empty if the log has this warning already.
     *
     * @param path empty for the run as a whole
     */
    public synchronized Optional<RunEvent> event(String path, String text) {
        var line = new RunEvent.Printed(path, PREFIX + SecretMask.ofProcess().apply(text) + "\n");
        if (!hasReadLog) store.events(id, 0, this::noteEarlier);
        hasReadLog = true;
        return add(line) ? Optional.of(line) : Optional.empty();
    }

    /** Only the output of bodies has a time. */
    private void noteEarlier(RunEvent event) {
        if (event instanceof RunEvent.Printed line
                && line.atMillis().isEmpty()
                && line.text().startsWith(PREFIX)) {
            var _ = add(line);
        }
    }

    private boolean add(RunEvent.Printed line) {
        Set<String> ofStep = wordings.computeIfAbsent(StepPaths.label(line.path()), _ -> new HashSet<>());
        return ofStep.size() < MAX_FOR_ONE_STEP && ofStep.add(Wording.of(line.text()));
    }
}
