package io.mobula.run.exec;

import io.mobula.api.error.MobulaException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.run.host.Threads;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.Value;
import java.util.function.Supplier;

/** Saves the values that a decider makes itself, and keeps their files with the run. */
final class KeptValues {
    private static final long SAVE_RETRY_MILLIS = 2_000;

    private KeptValues() {}

    /** A value that cannot be saved ends the run. */
    static Value keep(Scope scope, Supplier<Value> saving) {
        LiveRun run = scope.run;
        try {
            Value value = whenThereIsRoom(run, saving);
            if (!value.saved().files().isEmpty())
                run.writer.append(new RunEvent.Kept(scope.path(), value.saved().files()));
            return value;
        } catch (MobulaException unsaved) {
            throw run.halt(scope.values().failure(scope.path(), unsaved));
        }
    }

    /** Repeats the save until the run is cancelled. Room is also lacking for a moment after the death of a node. */
    private static Value whenThereIsRoom(LiveRun run, Supplier<Value> saving) {
        for (boolean waited = false; ; waited = true) {
            try {
                Value value = saving.get();
                if (waited) run.note("");
                return value;
            } catch (ObjectStoreFullException full) {
                if (run.isCancelled() || run.hooks().isDryRun()) throw full;
                if (!waited) run.note("waits to save a value. " + full.detail());
                Threads.pause(SAVE_RETRY_MILLIS);
            }
        }
    }
}
