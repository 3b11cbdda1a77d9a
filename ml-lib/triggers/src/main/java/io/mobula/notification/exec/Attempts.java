package io.mobula.notification.exec;

import io.mobula.notification.Delivery;
import io.mobula.notification.Delivery.Outcome;
import io.mobula.notification.core.Outbox;
import io.mobula.notification.log.Notice;
import io.mobula.notification.log.NotificationStore;
import io.mobula.notification.log.RuleState;
import io.mobula.notification.log.StoredRule;
import io.mobula.notification.send.Message;
import io.mobula.notification.send.Receipt;
import io.mobula.notification.send.Sender;
import io.mobula.run.RunClient;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the beginning of an attempt, sends the message in the background, and records the outcome. */
record Attempts(RunClient client) {
    /** The time beyond the channel's limit in which an attempt must have recorded its outcome. */
    private static final long MARGIN_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(Attempts.class);

    /** Does nothing if the rule has changed since it was read. */
    void begin(StoredRule stored) {
        long limitMillis = stored.rule().target().timeout().toMillis() + MARGIN_MILLIS;
        Outbox begun = stored.state().outbox().begin(client.now(), limitMillis);
        Outbox.Sending sending = begun.sending().orElseThrow();
        List<Notice> notices = store().oldest(stored.name(), sending.events());
        if (!store().replace(stored, stored.state().withOutbox(begun))) return;
        var message = Message.of(stored.name(), notices, sending, Message.Origin.of(client.storage()));
        inBackground(stored.name(), () -> {
            Receipt receipt = Sender.send(stored.rule().target(), message, client);
            int mostAttempts =
                    receipt.kind() == Receipt.Kind.REFUSED ? Outbox.MOST_REFUSED_ATTEMPTS : Outbox.MOST_ATTEMPTS;
            Delivery delivery = delivery(message, receipt, sending.attempts(), mostAttempts);
            store().update(stored.name(), state -> finish(state, begun, delivery, receipt));
            if (delivery.outcome() == Outcome.DELIVERED && !delivery.detail().isEmpty())
                LOG.warn(
                        "Notification {} has not reached all with '{}': {}",
                        stored.name(),
                        delivery.subject(),
                        delivery.detail());
            if (delivery.outcome() == Outcome.FAILED
                    || (delivery.outcome() == Outcome.RETRYING && sending.attempts() == 1))
                LOG.warn(
                        "Notification {} {} '{}': {}",
                        stored.name(),
                        delivery.outcome() == Outcome.FAILED ? "has given up" : "will try again to send",
                        delivery.subject(),
                        delivery.detail());
        });
    }

    Delivery delivery(Message message, Receipt receipt, int attempts, int mostAttempts) {
        Outcome afterFailure = attempts < mostAttempts ? Outcome.RETRYING : Outcome.FAILED;
        return new Delivery(
                message.id(),
                Instant.ofEpochMilli(client.now()),
                message.subject(),
                receipt.kind() == Receipt.Kind.DELIVERED ? Outcome.DELIVERED : afterFailure,
                attempts,
                receipt.detail());
    }

    /** A late success still ends its message. A late failure is ignored, because a newer attempt has begun. */
    private static RuleState finish(RuleState state, Outbox begun, Delivery delivery, Receipt receipt) {
        Outbox outbox = state.outbox();
        boolean counts =
                delivery.outcome() == Outcome.DELIVERED || outbox.sending().equals(begun.sending());
        if (!outbox.hasMessageOf(begun) || !counts) return state;
        Outbox next = delivery.outcome() == Outcome.RETRYING
                ? outbox.pause(
                        delivery.time().toEpochMilli(), receipt.retryAfter().toMillis())
                : outbox.removeMessage();
        return state.withOutbox(next).withDelivery(delivery);
    }

    /** Uses a platform thread, because the look-up of a host name would block the carrier of a virtual one. */
    static void inBackground(String name, Runnable attempt) {
        Thread.ofPlatform().daemon().name("mobula-notification").start(() -> {
            try {
                attempt.run();
            } catch (RuntimeException failure) {
                LOG.warn("Notification {} could not record the outcome of an attempt: {}", name, failure.toString());
            }
        });
    }

    private NotificationStore store() {
        return new NotificationStore(client.journal());
    }
}
