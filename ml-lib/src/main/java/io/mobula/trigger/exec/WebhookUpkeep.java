package io.mobula.trigger.exec;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Wake;
import io.mobula.run.log.CleanupClock;
import io.mobula.run.log.RecordReader;
import io.mobula.trigger.log.StoredTrigger;
import io.mobula.trigger.log.TriggerStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Keeps a webhook ready: starts the decider of its workflow, and forgets old requests. {@link Webhooks} has its causes. */
final class WebhookUpkeep implements CauseFinder {
    /** A request is recognised as a repetition for this long. Senders give up within about three days. */
    private static final Duration MEMORY = Duration.ofDays(7);

    private static final Duration INTERVAL = Duration.ofHours(1);

    private final RunClient client;
    private long dueMillis = Long.MIN_VALUE;

    WebhookUpkeep(RunClient client) {
        this.client = client;
    }

    @Override
    public Optional<Wake> next(StoredTrigger trigger) {
        new RegisteredWorkflows(client).prepare(trigger.definition().workflow());
        if (trigger.state().lastCauseMillis() == 0) return Optional.of(Wake.NEVER);
        if (client.now() >= dueMillis) {
            forgetOldRequests(trigger.name());
            dueMillis = client.now() + INTERVAL.toMillis();
        }
        return Optional.of(Wake.NEVER.orAt(dueMillis));
    }

    private void forgetOldRequests(String trigger) {
        long oldestMillis = CleanupClock.read(client.store(), client.now()) - MEMORY.toMillis();
        Journal journal = client.storage().journal();
        List<String> old = journal.listAll(TriggerStore.request(trigger, "")).stream()
                .filter(request -> new RecordReader(request.header()).number() < oldestMillis)
                .map(Journal.Stream::name)
                .toList();
        new TriggerStore(journal).delete(old, Transaction::new);
    }
}
