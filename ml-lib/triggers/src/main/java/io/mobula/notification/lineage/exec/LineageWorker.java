package io.mobula.notification.lineage.exec;

import io.mobula.notification.core.Outbox;
import io.mobula.notification.send.Receipt;
import io.mobula.run.RunClient;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.duty.Duty;
import io.mobula.run.duty.Wake;
import io.mobula.run.duty.Worker;
import io.mobula.run.host.Threads;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a batch of events, and then stores the progress. While the target fails, the events wait in the logs of their runs. */
public final class LineageWorker implements Worker {
    public static final Duty DUTY = new Duty(LineageStore.KIND, (client, _) -> new LineageWorker(client));

    /** Changes of logs within this time share one batch, and so one write to the journal. */
    private static final long BATCH_MILLIS = 250;

    private static final Logger LOG = LoggerFactory.getLogger(LineageWorker.class);

    private final RunClient client;
    private final RecordJournal journal;
    private final LineageStore store;
    private @Nullable UnsentEvents unsent;
    private UnsentEvents.@Nullable Batch batch;

    /** The number of events of the batch that are delivered or refused. */
    private int done;

    private @Nullable Destination failing;
    private int failures;
    private long dueMillis;
    private CompletableFuture<Void> logsChanged = CompletableFuture.completedFuture(null);

    public LineageWorker(RunClient client) {
        this.client = client;
        this.journal = client.journal().monotonic();
        this.store = new LineageStore(journal);
    }

    @Override
    public synchronized Wake work() {
        try {
            return advance();
        } catch (RuntimeException | Error failure) {
            forget();
            throw failure;
        }
    }

    /** Makes the next attempt now, also during the pause after a failure. */
    synchronized Wake workNow() {
        dueMillis = 0;
        return work();
    }

    synchronized boolean isFailing() {
        return failing != null;
    }

    private Wake advance() {
        LineageStore.State state = store.find().orElse(null);
        if (state == null) {
            forget();
            return Wake.NEVER;
        }
        if (!state.destination().equals(failing)) failures = 0;
        else if (client.now() < dueMillis && dueMillis - client.now() <= Outbox.LONGEST_WAIT_MILLIS)
            return Wake.NEVER.orAt(dueMillis);
        // Another process has been faster, or the target was removed and set again.
        if (unsent != null && state.progress().position() > unsent.searchedUpTo()) forget();
        if (unsent == null)
            unsent = new UnsentEvents(client, journal, state.progress().position());
        if (batch == null) batch = unsent.next().orElse(null);
        if (batch != null) return send(batch, state.destination());
        if (logsChanged.isDone())
            logsChanged = journal.changedIn(Streams.EVENTS.of(), unsent.searchedUpTo())
                    .thenRunAsync(() -> Threads.pause(BATCH_MILLIS), Threads::start);
        return Wake.NEVER.orOnRunsOf(Wake.ANY_WORKFLOW).orOn(logsChanged);
    }

    private Wake send(UnsentEvents.Batch sending, Destination destination) {
        var json = new EventJson(destination.namespace(), new AssetStore(journal));
        List<byte[]> bodies = sending.events().stream().skip(done).map(json::of).toList();
        List<Receipt> receipts = bodies.isEmpty() ? List.of() : destination.send(bodies, client);
        Optional<Receipt> failure = receipts.stream()
                .filter(one -> one.kind() == Receipt.Kind.FAILED)
                .findFirst();
        store.update(
                before -> {
                    LineageStore.Progress progress = before;
                    for (Receipt receipt : receipts) progress = progress.after(receipt);
                    return failure.isPresent() ? progress : progress.at(sending.position());
                },
                failure.isPresent() ? Map.of() : sending.marks());
        receipts.stream()
                .filter(one -> one.kind() == Receipt.Kind.REFUSED)
                .findFirst()
                .ifPresent(one ->
                        LOG.warn("{} has refused an OpenLineage event: {}", destination.address(), one.detail()));
        if (failure.isPresent()) return pause(destination, receipts.size() - 1, failure.get());
        batch = null;
        done = 0;
        failing = null;
        return Wake.AT_ONCE;
    }

    private Wake pause(Destination destination, int passed, Receipt failure) {
        if (failing == null) LOG.warn("OpenLineage events wait for {}: {}", destination.address(), failure.detail());
        done += passed;
        failing = destination;
        failures = passed > 0 ? 1 : failures + 1;
        dueMillis =
                client.now() + Outbox.pauseMillis(failures, failure.retryAfter().toMillis());
        return Wake.NEVER.orAt(dueMillis);
    }

    private void forget() {
        unsent = null;
        batch = null;
        done = 0;
        failing = null;
    }
}
