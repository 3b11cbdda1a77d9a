package io.mobula.notification.exec;

import io.mobula.notification.core.Outbox;
import io.mobula.notification.log.NotificationStore;
import io.mobula.notification.log.StoredRule;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Duty;
import io.mobula.run.duty.Wake;
import io.mobula.run.duty.Worker;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Looks after one rule: records its events, and begins attempts when they are due. It never waits for a channel. */
public final class NotificationWorker implements Worker {
    public static final Duty DUTY = new Duty(NotificationStore.KIND, NotificationWorker::new);

    private final RunClient client;
    private final String name;
    private final NotificationStore store;
    private @Nullable RunWatch watch;

    NotificationWorker(RunClient client, String name) {
        this.client = client;
        this.name = name;
        this.store = new NotificationStore(client.journal().monotonic());
    }

    /** Makes at most one change in each call. */
    @Override
    public Wake work() {
        Optional<StoredRule> found = store.find(name);
        if (found.isEmpty()) return Wake.NEVER;
        StoredRule stored = found.get();
        List<String> samples = stored.state().samples();
        if (!samples.isEmpty()) {
            if (store.replace(stored, stored.state().withSamples(List.of())))
                samples.forEach(id -> new Samples(client).start(stored.rule(), id));
            return Wake.AT_ONCE;
        }
        // Sending comes first, so that a steady flow of events cannot keep it from happening.
        Outbox outbox = stored.state().outbox();
        long now = client.now();
        long dueMillis = outbox.unsent() == 0 ? Long.MAX_VALUE : outbox.dueMillis(now);
        if (dueMillis <= now) {
            new Attempts(client).begin(stored);
            return Wake.AT_ONCE;
        }
        if (watch == null || !watch.rule().equals(stored.rule())) watch = new RunWatch(client, stored.rule());
        return watch.recordNext(stored) ? Wake.AT_ONCE : watch.wake().orAt(dueMillis);
    }
}
