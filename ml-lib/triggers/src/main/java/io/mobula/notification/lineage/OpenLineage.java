package io.mobula.notification.lineage;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Mobula;
import io.mobula.notification.lineage.exec.Flush;
import io.mobula.notification.lineage.exec.LineageStore;
import io.mobula.run.RunClient;
import io.mobula.workflow.Workflows;
import java.time.Duration;
import java.util.Optional;

/**
 * Turns OpenLineage events on and off for a cluster or, in an embedded program, for the user's Mobula folder.
 *
 * <p>On a cluster, a control node sends the events. Embedded, a program sends them from its first {@link #sendTo} or
 * {@link #flush} until its session is closed, also those that other programs have left.
 *
 * <p>Delivery: at least once, and in order for each run. A repeated event has the same ids. Thread safety: any thread.
 */
public final class OpenLineage {
    private final RunClient client;
    private final LineageStore store;

    private OpenLineage(RunClient client) {
        this.client = client;
        this.store = new LineageStore(client.journal());
    }

    public static OpenLineage on(Mobula mobula) {
        var _ = Workflows.on(mobula);
        return new OpenLineage(RunClient.of(mobula));
    }

    /**
     * Reports the runs that start or change from now on. The target replaces an earlier one and gets its unsent events,
     * so a program may call this at each start.
     *
     * <p>Failure: {@code ValueException} if the secret of the API key is missing.
     */
    public void sendTo(LineageTarget target) {
        for (String secret : target.stored.keySecret().stream().toList()) {
            var _ = client.storage().secrets().read(secret);
        }
        store.set(target.stored);
        Flush.startIfEmbedded(client);
    }

    /** Removes the target, and returns whether there was one. Unsent events are dropped. */
    @CanIgnoreReturnValue
    public boolean stop() {
        return store.remove();
    }

    /**
     * Waits until the events of all that has happened so far are sent. Returns false if the time is up first, or if an
     * attempt fails; {@link #status} then says why.
     */
    public boolean flush(Duration limit) {
        Flush.startIfEmbedded(client);
        return Flush.await(client, limit);
    }

    /** Empty if no target is set. */
    public Optional<LineageStatus> status() {
        return store.find().map(state -> {
            LineageStore.Progress progress = state.progress();
            return new LineageStatus(
                    state.destination().address(),
                    state.destination().namespace(),
                    progress.sent(),
                    progress.refused(),
                    progress.lastRefusal(),
                    progress.problem());
        });
    }
}
