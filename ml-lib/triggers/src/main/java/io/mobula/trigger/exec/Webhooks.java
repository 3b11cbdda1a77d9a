package io.mobula.trigger.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.error.ActorException;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.log.StoredCause;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.view.JsonText;
import io.mobula.trigger.Firing;
import io.mobula.trigger.TriggerException;
import io.mobula.trigger.log.HandledRequest;
import io.mobula.trigger.log.PendingCause;
import io.mobula.trigger.log.Source;
import io.mobula.trigger.log.StoredTrigger;
import io.mobula.trigger.log.TriggerStore;
import io.mobula.workflow.Cause;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the requests of webhooks into causes. Any process may do so. Thread safety: any thread. */
public final class Webhooks {
    private static final int MAX_HEADER_CHARS = 100;

    /** GitHub sends this event when a webhook is made, to see whether it answers. */
    private static final String PING = "ping";

    /** With its default settings, GitHub sends its JSON as this field of a form. */
    private static final String FORM_FIELD = "payload=";

    private static final Logger LOG = LoggerFactory.getLogger(Webhooks.class);

    private final RunClient client;
    private final Starter starter;
    /** The requests for one trigger take turns, because each expects the version that the one before has written. */
    private final Map<String, Lock> turns = new ConcurrentHashMap<>();

    /**
     * A request whose signature was found to be right.
     *
     * @param event GitHub's name for it; empty for other senders
     */
    private record Verified(String fingerprint, String body, String event) {
        String description() {
            return "webhook" + (event.isEmpty() ? "" : " " + event);
        }
    }

    public Webhooks(RunClient client) {
        this.client = client;
        this.starter = new Starter(client);
    }

    /**
     * Returns when the request's run has started, or the request is queued or skipped. The result names only the
     * request's own run.
     *
     * @param headers finds a header by its name, in any case
     */
    public Firing receive(String name, Function<String, Optional<String>> headers, byte[] body) {
        String secret = client.storage()
                .secrets()
                .read(webhook(find(name, journal())).secret())
                .reveal();
        String fingerprint = new WebhookSignature(headers).verify(secret, body, client.now());
        String event = header(headers, "X-GitHub-Event");
        // The event is not signed, so a copy that claims to be a ping must not make the true request a repetition.
        var request = new Verified(
                event.equals(PING) ? PING + "-" + fingerprint : fingerprint,
                event.isEmpty() ? text(body) : withoutForm(text(body)),
                event);
        Lock turn = turns.computeIfAbsent(name, _ -> new ReentrantLock(true));
        turn.lock();
        try {
            while (true) {
                Optional<Firing> firing = handle(find(name, journal().monotonic()), request);
                if (firing.isPresent()) return forSender(firing.get());
            }
        } catch (TriggerException | IllegalArgumentException | ActorException | ObjectLostException refused) {
            if (!event.isEmpty()) noteRefusal(name, request, header(headers, "X-GitHub-Delivery"), refused);
            throw refused;
        } finally {
            turn.unlock();
        }
    }

    /** Leaves out the run that was in the way, because the sender would take its result for that of this request. */
    private static Firing forSender(Firing firing) {
        return switch (firing.outcome()) {
            case STARTED, REPEATED -> firing;
            case QUEUED, SKIPPED, NOT_NEEDED -> new Firing(firing.time(), firing.cause(), firing.outcome(), "");
        };
    }

    /** GitHub sends each request once, so somebody must learn which one to send again. */
    private void noteRefusal(String name, Verified request, String delivery, RuntimeException refused) {
        String cause = PrintableText.of(request.description() + " was refused; redeliver "
                + (delivery.isEmpty() ? "it" : delivery) + " in GitHub");
        LOG.warn("Trigger {}: {}. {}", name, cause, PrintableText.of(String.valueOf(refused.getMessage())));
        var firing = new Firing(Instant.ofEpochMilli(client.now()), cause, Firing.Outcome.SKIPPED, "");
        journal().transact(change -> {
            StoredTrigger trigger = find(name, journal());
            return trigger.write(change, trigger.state().after(firing));
        });
    }

    private Optional<Firing> handle(StoredTrigger trigger, Verified request) {
        String mark = TriggerStore.request(trigger.name(), request.fingerprint());
        String workflow = trigger.definition().workflow();
        String description = request.description();
        Optional<HandledRequest> earlier =
                journal().monotonic().header(mark, HandledRequest.class).value();
        if (earlier.isPresent()) {
            Instant time = Instant.ofEpochMilli(earlier.get().receivedMillis());
            String run = client.findKey(workflow, earlier.get().runKey()).orElse("");
            return Optional.of(new Firing(time, description, Firing.Outcome.REPEATED, run));
        }
        boolean isPing = request.event().equals(PING);
        // GitHub never repeats a request, so its events wait for the end of a pause.
        if (trigger.state().paused() && request.event().isEmpty())
            throw new TriggerException(
                    TriggerException.Code.TRIGGER_PAUSED,
                    "Trigger %1$s is paused. Send the request again after `mobula triggers resume %1$s`"
                            .formatted(trigger.name()));
        var cause = new StoredCause(
                Cause.Kind.WEBHOOK.name(),
                trigger.name(),
                List.of(),
                Map.of("body", request.body(), "event", request.event()));
        var pending = new PendingCause(
                trigger.uniqueKey(),
                description,
                client.now(),
                isPing ? Optional.empty() : input(trigger, request),
                cause);
        Transaction handled =
                RecordJournal.setHeader(new Transaction(), mark, new HandledRequest(client.now(), pending.key()));
        var offer = new Starter.Offer(trigger, pending, trigger.state(), handled);
        if (isPing) return starter.record(offer, Firing.Outcome.NOT_NEEDED, "");
        return trigger.state().paused() ? starter.hold(offer) : starter.offer(offer);
    }

    /** The body is the input, unless the trigger has one or the workflow takes none. */
    private Optional<String> input(StoredTrigger trigger, Verified request) {
        if (trigger.definition().inputJson().isPresent()) return Optional.empty();
        var registered = new RegisteredWorkflows(client);
        // The request began with a read of the newest state, so this read misses no earlier registration.
        RegisteredWorkflows.Entry workflow =
                registered.recent(trigger.definition().workflow());
        if (!workflow.registration().takesInput()) return Optional.empty();
        registered.checkInput(workflow, JsonText.check("body", request.body()));
        return Optional.of(request.body());
    }

    private static StoredTrigger find(String name, RecordJournal journal) {
        // The caller has shown no right to learn the names of other triggers.
        return new TriggerStore(journal)
                .find(name)
                .orElseThrow(() -> new TriggerException(
                        TriggerException.Code.TRIGGER_UNKNOWN,
                        "There is no trigger '" + PrintableText.of(name)
                                + "'. Use its whole name from `mobula triggers`"));
    }

    private static Source.Webhook webhook(StoredTrigger trigger) {
        if (trigger.definition().source() instanceof Source.Webhook webhook) return webhook;
        throw new TriggerException(
                TriggerException.Code.TRIGGER_UNKNOWN,
                "Trigger " + trigger.name() + " is no webhook. `mobula triggers fire` starts its workflow");
    }

    private static String header(Function<String, Optional<String>> headers, String name) {
        String value = headers.apply(name).orElse("");
        if (value.length() <= MAX_HEADER_CHARS) return value;
        throw new IllegalArgumentException("The header " + name + " has more than " + MAX_HEADER_CHARS + " characters");
    }

    private static String withoutForm(String body) {
        boolean isForm = body.startsWith(FORM_FIELD) && !body.contains("&");
        return isForm ? URLDecoder.decode(body.substring(FORM_FIELD.length()), UTF_8) : body;
    }

    private static String text(byte[] body) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
        } catch (CharacterCodingException binary) {
            throw new IllegalArgumentException("The body of a webhook must be text in UTF-8", binary);
        }
    }

    private RecordJournal journal() {
        return client.journal();
    }
}
