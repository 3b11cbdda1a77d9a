package io.mobula.trigger.exec;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Wake;
import io.mobula.run.log.CleanupClock;
import io.mobula.run.record.RecordCodec;
import io.mobula.trigger.log.HandledRequest;
import io.mobula.trigger.log.StoredTrigger;
import io.mobula.trigger.log.TriggerStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.LongStream;

/** Keeps a webhook ready: starts the decider of its workflow, and forgets old requests. {@link Webhooks} has its causes. */
final class WebhookUpkeep implements CauseFinder {
    /** A request is recognised as a repetition for this long. Senders give up within about three days. */
    private static final Duration MEMORY = Duration.ofDays(7);

    /** The control nodes keep each mark in their heaps. */
    private static final int MOST_REQUESTS = 100_000;

    private static final Duration INTERVAL_WHILE_CALLED = Duration.ofMinutes(5);
    private static final Duration INTERVAL_WHILE_IDLE = Duration.ofDays(1);

    private final RunClient client;
    private long cleanedMillis;

    WebhookUpkeep(RunClient client) {
        this.client = client;
    }

    @Override
    public Optional<Wake> next(StoredTrigger trigger) {
        new RegisteredWorkflows(client).prepare(trigger.definition().workflow());
        if (trigger.state().lastCauseMillis() == 0) return Optional.of(Wake.NEVER);
        long now = client.now();
        if (Math.abs(now - cleanedMillis) >= INTERVAL_WHILE_CALLED.toMillis()) {
            forgetOldRequests(TriggerStore.request(trigger.name(), ""));
            cleanedMillis = now;
        }
        return Optional.of(Wake.NEVER.orAt(now + INTERVAL_WHILE_IDLE.toMillis()));
    }

    private void forgetOldRequests(String prefix) {
        var store = new TriggerStore(client.journal());
        LongStream.Builder all = LongStream.builder();
        store.journal().forEach(prefix, request -> all.add(receivedMillis(request)));
        long[] times = all.build().sorted().toArray();
        long byAge = CleanupClock.read(client.journal(), client.now()) - MEMORY.toMillis();
        long oldestMillis = times.length > MOST_REQUESTS ? Math.max(byAge, times[times.length - MOST_REQUESTS]) : byAge;
        if (times.length == 0 || times[0] >= oldestMillis) return;
        var old = new ArrayList<String>();
        store.journal().forEach(prefix, request -> {
            if (receivedMillis(request) < oldestMillis) old.add(request.name());
        });
        store.delete(old, Transaction::new);
    }

    private static long receivedMillis(Journal.Stream request) {
        return RecordCodec.read(request.header(), HandledRequest.class).receivedMillis();
    }
}
