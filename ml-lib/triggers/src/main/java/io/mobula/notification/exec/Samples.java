package io.mobula.notification.exec;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.notification.Delivery;
import io.mobula.notification.NotificationException;
import io.mobula.notification.log.Notice;
import io.mobula.notification.log.NotificationStore;
import io.mobula.notification.log.Rule;
import io.mobula.notification.log.StoredRule;
import io.mobula.notification.send.Message;
import io.mobula.notification.send.Sender;
import io.mobula.run.RunClient;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Sends the samples with which users test a channel. They do not wait behind other messages, and have one attempt. */
public record Samples(RunClient client) {
    /** The time in which a control node must have started its server and taken the request. */
    private static final Duration START = Duration.ofSeconds(60);

    /** Sends a sample from this process. */
    public Delivery sendHere(String name) {
        return send(store().require(name).rule(), newId());
    }

    /** Asks the rule's worker to send a sample, and waits for the outcome. */
    public Delivery request(String name) {
        String id = newId();
        Duration limit = START.plus(store().require(name).rule().target().timeout());
        long endNanos = System.nanoTime() + limit.toNanos();
        store().update(
                        name,
                        state -> state.withSamples(Stream.concat(state.samples().stream(), Stream.of(id))
                                .toList()));
        while (System.nanoTime() - endNanos < 0) {
            StoredRule stored = store().require(name);
            Optional<Delivery> outcome = stored.state().deliveries().stream()
                    .filter(delivery -> delivery.id().equals(id))
                    .findFirst();
            if (outcome.isPresent()) return outcome.get();
            store().journal()
                    .changed(NotificationStore.stream(name), stored.version())
                    .join();
        }
        store().update(
                        name,
                        state -> state.withSamples(state.samples().stream()
                                .filter(other -> !other.equals(id))
                                .toList()));
        throw new NotificationException(
                NotificationException.Code.NOTIFICATION_TEST_UNANSWERED,
                "No control node has reported on the sample of notification " + name + " within " + limit.toSeconds()
                        + " s. `mobula events` and the logs of the control nodes may say why");
    }

    void start(Rule rule, String id) {
        Attempts.inBackground(rule.name(), () -> send(rule, id));
    }

    @CanIgnoreReturnValue
    private Delivery send(Rule rule, String id) {
        Message message = Message.sample(rule, id, client.now(), Message.Origin.of(client.storage()));
        Delivery delivery = new Attempts(client).delivery(message, Sender.send(rule.target(), message, client), 1, 1);
        boolean works = delivery.outcome() == Delivery.Outcome.DELIVERED;
        store().update(
                        rule.name(),
                        state -> state.withDelivery(delivery)
                                .withOutbox(works ? state.outbox().endPause(client.now()) : state.outbox()));
        return delivery;
    }

    private static String newId() {
        return Notice.idOf(UUID.randomUUID());
    }

    private NotificationStore store() {
        return new NotificationStore(client.journal());
    }
}
