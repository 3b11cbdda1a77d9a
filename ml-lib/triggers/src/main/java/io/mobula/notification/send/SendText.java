package io.mobula.notification.send;

import io.mobula.api.Action;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RetryAdvice;
import io.mobula.api.spi.rule.RetryAfter;
import io.mobula.notification.log.Target;
import io.mobula.workflow.StepContext;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;

/** The body of a step that sends one text to Slack or by mail. The step's own rule decides on retries. */
public record SendText(Target target, String subject, String text) implements Action {
    /** Thrown unless the message has reached all its recipients. */
    static final class NotDelivered extends IOException implements RetryAdvice, RetryAfter {
        private static final long serialVersionUID = 1L;

        private final Receipt.Kind kind;
        private final Duration pause;

        NotDelivered(Receipt receipt) {
            super(receipt.detail()
                    + (receipt.kind() == Receipt.Kind.DELIVERED ? ". The other recipients have got the mail" : ""));
            kind = receipt.kind();
            pause = receipt.retryAfter();
        }

        @Override
        public boolean retryMayHelp() {
            return kind == Receipt.Kind.FAILED;
        }

        @Override
        public Duration retryAfter() {
            return pause;
        }
    }

    @Override
    public void run() throws IOException, InterruptedException {
        if (Sender.ignoresTrust(target, Mobula.current().secrets()))
            throw new IllegalArgumentException(
                    "The message would be sent without TLS, so `trust` has no effect. Use https:// or mail with TLS, or remove `trust`");
        String id = StepContext.find()
                .map(StepContext::idempotencyKey)
                .orElseGet(() -> UUID.randomUUID().toString());
        Receipt receipt = Sender.sendText(
                target,
                new TextMessage(id, System.currentTimeMillis(), subject, text),
                Mobula.current().secrets());
        if (receipt.equals(Receipt.DELIVERED)) return;
        if (Thread.interrupted()) throw new InterruptedException();
        throw new NotDelivered(receipt);
    }
}
