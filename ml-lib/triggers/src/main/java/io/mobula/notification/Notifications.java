package io.mobula.notification;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Mobula;
import io.mobula.notification.core.Outbox;
import io.mobula.notification.exec.EmbeddedDuty;
import io.mobula.notification.exec.Samples;
import io.mobula.notification.log.NotificationStore;
import io.mobula.notification.log.StoredRule;
import io.mobula.notification.send.Sender;
import io.mobula.run.LostRuns;
import io.mobula.run.RunClient;
import io.mobula.workflow.Workflows;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@linkplain Notification notifications} of a cluster or, in an embedded program, of the user's Mobula folder.
 *
 * {@snippet :
 * Notifications.on(mobula).set(Notification.of("team", Channel.slack("slack-url")));
 * }
 *
 * <p>On a cluster, a control node sends the messages. Embedded, a program sends them from its first {@link #set} until
 * its session is closed.
 *
 * <p>Delivery: at least once and in order, with up to 30 attempts in about four hours. After five messages in a short
 * time, a rule sends one summary a minute.
 *
 * <p>The pause after a failed attempt is 5 s, and doubles up to 10 min. A message that the receiver refuses for its
 * content, as with status 400, 413 or 422, gets only 3 attempts. A summary has up to 1,000 events.
 *
 * <p>Failure: {@link NotificationException} with {@code NOTIFICATION_UNKNOWN} for a name that no notification has.
 * Thread safety: any thread.
 */
public final class Notifications {
    private static final Logger LOG = LoggerFactory.getLogger(Notifications.class);
    private static final Duration OVERDUE = Duration.ofMinutes(1);

    private final RunClient client;
    private final NotificationStore store;

    private Notifications(RunClient client) {
        this.client = client;
        this.store = new NotificationStore(client.journal());
    }

    public static Notifications on(Mobula mobula) {
        var _ = Workflows.on(mobula);
        return new Notifications(RunClient.of(mobula));
    }

    /**
     * Stores a notification. It reports runs that end from now on, and also those that already wait or are slow. An
     * earlier notification of that name is replaced and keeps its unsent events, so a program may call this at each
     * start.
     *
     * <p>Failure: {@code ValueException} if a secret of the channel is missing; {@code IllegalArgumentException} if one
     * should hold a URL and does not.
     */
    public void set(Notification notification) {
        check(notification);
        if (Sender.ignoresTrust(notification.rule().target(), client.storage().secrets()))
            LOG.warn(
                    "Notification {} sends without TLS, so `trust` has no effect. Use https:// or mail with TLS, or remove `trust`",
                    notification.rule().name());
        notification.rule().workflow().ifPresent(workflow -> LostRuns.endThoseOf(workflow, client.storage()));
        store.set(notification.rule(), client.now());
        EmbeddedDuty.start(client);
    }

    /** Throws like {@link #set} if a secret of the channel is missing or wrong. Changes nothing. */
    public void check(Notification notification) {

        Sender.checkSecrets(notification.rule().target(), client.storage().secrets());
    }

    /** Removes a notification with its unsent events, and returns whether it existed. */
    @CanIgnoreReturnValue
    public boolean remove(String name) {
        return store.remove(name);
    }

    /**
     * Sends a sample in one attempt, and waits for the outcome. On a cluster, it comes from the process that sends the
     * real messages. If it is delivered, a message that has failed is tried again at once.
     *
     * <p>Failure: {@code NOTIFICATION_TEST_UNANSWERED} if no control node reports an outcome.
     */
    public Delivery test(String name) {
        var samples = new Samples(client);
        return client.storage().isEmbedded() ? samples.sendHere(name) : samples.request(name);
    }

    public NotificationStatus status(String name) {
        return status(store.require(name));
    }

    /** All notifications, sorted by name. */
    public List<NotificationStatus> list() {
        return store.list().stream().map(this::status).toList();
    }

    private NotificationStatus status(StoredRule stored) {
        Outbox outbox = stored.state().outbox();
        long now = client.now();
        Optional<Instant> next = outbox.unsent() == 0 || outbox.isUnderWay()
                ? Optional.empty()
                : Optional.of(Instant.ofEpochMilli(Math.max(now, outbox.dueMillis(now))));
        List<Delivery> deliveries = stored.state().deliveries();
        String problem = deliveries.stream()
                .findFirst()
                .filter(latest -> latest.outcome() != Delivery.Outcome.DELIVERED)
                .map(Delivery::detail)
                .orElse("");
        if (outbox.sending().isPresent() && outbox.dueMillis(now) < now - OVERDUE.toMillis())
            problem = client.storage().isEmbedded()
                    ? "No program is sending. Messages wait until one calls Notifications.set"
                    : "The next attempt is overdue. `mobula events` and the logs of the control nodes may say why";
        return new NotificationStatus(new Notification(stored.rule()), outbox.unsent(), next, problem, deliveries);
    }
}
