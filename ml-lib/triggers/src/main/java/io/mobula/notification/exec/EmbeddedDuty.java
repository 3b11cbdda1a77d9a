package io.mobula.notification.exec;

import io.mobula.notification.Notification.Event;
import io.mobula.notification.core.Outbox;
import io.mobula.notification.log.NotificationStore;
import io.mobula.notification.log.Rule;
import io.mobula.notification.log.StoredRule;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Duties;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.Streams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes an embedded program send notifications. Such a program often ends right after its run has failed, so the end of
 * its session gives each unsent message one attempt.
 */
public final class EmbeddedDuty {
    private static final Duration LONGEST_CLOSE = Duration.ofSeconds(10);
    private static final Set<RunClient> STARTED = ConcurrentHashMap.newKeySet();
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedDuty.class);

    private final RunClient client;
    private final NotificationStore store;

    private EmbeddedDuty(RunClient client) {
        this.client = client;
        this.store = new NotificationStore(client.journal());
    }

    /** Does nothing on a cluster, or if the program sends already. */
    public static void start(RunClient client) {
        if (!client.storage().isEmbedded() || !STARTED.add(client)) return;
        client.storage().beforeClose(new EmbeddedDuty(client)::close);
        Duties.startIfEmbedded(client, NotificationWorker.DUTY);
    }

    private void close() {
        STARTED.remove(client);
        long endNanos = System.nanoTime() + LONGEST_CLOSE.toNanos();
        try {
            var open = new ArrayList<RunWatch>();
            for (StoredRule stored : store.list()) open.add(new RunWatch(client, onlyPastEvents(stored.rule())));
            while (true) {
                long cursor = new RunFeed(store.journal()).present();
                open.removeIf(this::advance);
                if (open.isEmpty()) return;
                if (System.nanoTime() - endNanos > 0) {
                    LOG.warn(
                            "Notification {} has unsent events. The next program that sets a notification sends them",
                            open.getFirst().rule().name());
                    return;
                }
                store.journal()
                        .changedIn(Streams.DUTY.of(), cursor)
                        .completeOnTimeout(null, endNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
                        .join();
            }
        } catch (RuntimeException failure) {
            LOG.warn("Could not send the last notifications: {}", failure.toString());
        }
    }

    private static Rule onlyPastEvents(Rule rule) {
        List<Event> past = rule.events().stream()
                .filter(event -> event != Event.WAITING && event != Event.SLOW)
                .toList();
        return new Rule(rule.name(), rule.workflow(), past, Optional.empty(), rule.target());
    }

    /** Takes the next step for one rule, and returns whether nothing is left to do. */
    private boolean advance(RunWatch watch) {
        Optional<StoredRule> stored = store.find(watch.rule().name());
        if (stored.isEmpty() || !onlyPastEvents(stored.get().rule()).equals(watch.rule())) return true;
        if (watch.recordNext(stored.get())) return false;
        Outbox outbox = stored.get().state().outbox();
        long now = client.now();
        if (outbox.unsent() == 0) return true;
        if (outbox.sending().isPresent() && outbox.dueMillis(now) > now) return !outbox.isUnderWay();
        new Attempts(client).begin(stored.get());
        return false;
    }
}
