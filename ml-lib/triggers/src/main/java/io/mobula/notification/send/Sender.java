package io.mobula.notification.send;

import io.mobula.api.Secrets;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.system.Account;
import io.mobula.notification.log.Target;
import io.mobula.run.RunClient;
import io.mobula.run.log.ShortText;
import io.mobula.trigger.exec.WebhookSignature;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;

/** Makes one attempt to send a message. */
public final class Sender {
    private static final int MOST_DETAIL_CHARS = 500;

    private Sender() {}

    /** Throws if a secret is missing, or should hold a URL and does not. */
    public static void checkSecrets(Target target, Secrets stored) {
        var secrets = new ChannelSecrets(stored);
        for (String name : target.receiver().secretNames()) {
            var _ = secrets.read(name);
        }
        if (target.receiver() instanceof Target.Slack slack) {
            var _ = secrets.url(slack.urlSecret());
        } else if (target.receiver() instanceof Target.Webhook hook) {
            var _ = url(hook, secrets);
        }
    }

    /** Whether the channel has certificates to trust, but sends without TLS. */
    public static boolean ignoresTrust(Target target, Secrets stored) {
        var secrets = new ChannelSecrets(stored);
        return target.certificates().isPresent()
                && switch (target.receiver()) {
                    case Target.Webhook hook ->
                        "http".equalsIgnoreCase(url(hook, secrets).getScheme());
                    case Target.Slack slack ->
                        "http".equalsIgnoreCase(secrets.url(slack.urlSecret()).getScheme());
                    case Target.Mail mail -> mail.server().tls() == Target.Tls.NONE;
                    case Target.Command _, Target.Mlflow _ -> true;
                };
    }

    /** Blocks for up to the channel's timeout. The receipt's detail is one short line without secrets. */
    public static Receipt send(Target target, Message message, RunClient client) {
        var secrets = new ChannelSecrets(client.storage().secrets());
        return attempt(secrets, () -> switch (target.receiver()) {
            case Target.Webhook hook -> {
                byte[] body = MessageJson.forPrograms(message);
                Map<String, String> headers = headers(hook, message.id(), body, secrets, client.now());
                yield new HttpPost(target).send(url(hook, secrets), headers, body);
            }
            case Target.Slack _, Target.Mail _ -> toPeople(target, TextMessage.of(message), secrets);
            case Target.Mlflow mlflow -> new MlflowSender(mlflow, target.timeout(), client).send(message, secrets);
            case Target.Command command ->
                new CommandSender(
                                target,
                                command,
                                secrets,
                                Account.inServer(client.storage().project()))
                        .send(message);
        });
    }

    /** Like {@link #send(Target, Message, RunClient)}, for a text to Slack or by mail. */
    public static Receipt sendText(Target target, TextMessage message, Secrets stored) {
        var secrets = new ChannelSecrets(stored);
        return attempt(secrets, () -> toPeople(target, message, secrets));
    }

    private static Receipt toPeople(Target target, TextMessage message, ChannelSecrets secrets)
            throws IOException, InterruptedException {
        return target.receiver() instanceof Target.Slack slack
                ? new HttpPost(target).send(secrets.url(slack.urlSecret()), Map.of(), MessageJson.forSlack(message))
                : new MailSender(target, (Target.Mail) target.receiver(), secrets).send(message);
    }

    private interface Transfer {
        Receipt run() throws IOException, InterruptedException;
    }

    private static Receipt attempt(ChannelSecrets secrets, Transfer transfer) {
        Receipt receipt;
        try {
            receipt = transfer.run();
        } catch (IOException | RuntimeException failure) {
            receipt = Receipt.failed(explain(failure));
        } catch (NoClassDefFoundError excluded) {
            receipt = Receipt.failed("The program lacks the class " + excluded.getMessage()
                    + ". Mail needs angus-mail, and version 2.1 of jakarta.mail-api and jakarta.activation-api");
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            receipt = Receipt.failed("The attempt was interrupted");
        }
        return masked(receipt, secrets);
    }

    /**
     * Posts JSON documents to a webhook in their order, and gives the receipt of each. The first that fails ends the list.
     *
     * @param tokenSecret the name of the secret with a bearer token
     */
    public static List<Receipt> post(
            Target webhook, Optional<String> tokenSecret, List<byte[]> bodies, RunClient client) {
        var secrets = new ChannelSecrets(client.storage().secrets());
        var receipts = new ArrayList<Receipt>();
        var ended = new CompletableFuture<List<Receipt>>();
        // The look-up of a host name would block the carrier of a virtual thread.
        Thread.ofPlatform().daemon().name("mobula-notification").start(() -> {
            try {
                Map<String, String> headers = tokenSecret
                        .map(name -> Map.of(
                                "Authorization", "Bearer " + secrets.read(name).strip()))
                        .orElse(Map.of());
                new HttpPost(webhook)
                        .sendAll(url((Target.Webhook) webhook.receiver(), secrets), headers, bodies, receipts::add);
            } catch (IOException | InterruptedException | RuntimeException failure) {
                receipts.add(Receipt.failed(explain(failure)));
            } catch (Error failure) {
                ended.completeExceptionally(failure);
            }
            ended.complete(receipts);
        });
        return ended.join().stream().map(receipt -> masked(receipt, secrets)).toList();
    }

    private static Receipt masked(Receipt receipt, ChannelSecrets secrets) {
        String detail = secrets.mask().apply(receipt.detail()).strip().replaceAll("\\s+", " ");
        return new Receipt(
                receipt.kind(), ShortText.of(PrintableText.of(detail), MOST_DETAIL_CHARS), receipt.retryAfter());
    }

    private static URI url(Target.Webhook hook, ChannelSecrets secrets) {
        return switch (hook.address()) {
            case Target.Url(String text) -> URI.create(text);
            case Target.SecretUrl(String secret) -> secrets.url(secret);
        };
    }

    /** Source: the specification Standard Webhooks 1.0. Each attempt is signed with its own time. */
    private static Map<String, String> headers(
            Target.Webhook hook, String id, byte[] body, ChannelSecrets secrets, long nowMillis) {
        String seconds = Long.toString(nowMillis / 1_000);
        var headers = new LinkedHashMap<>(Map.of("webhook-id", id, "webhook-timestamp", seconds));
        hook.signingSecret()
                .map(name -> WebhookSignature.standard(secrets.read(name), id + "." + seconds, body))
                .ifPresent(signature -> headers.put("webhook-signature", signature));
        return headers;
    }

    private static String explain(Exception failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnknownHostException || cause instanceof UnresolvedAddressException)
                return "The name of the server was not found. Check the address";
            if (cause instanceof SSLException)
                return "TLS has failed. Check the server's name and port; a private certificate needs the option"
                        + " trust. " + cause.getMessage();
        }
        if (failure instanceof ConnectException)
            return "The server does not accept connections. Check its address and port, and the proxy if there is one";
        boolean isClear = failure instanceof IOException
                || failure instanceof IllegalArgumentException
                || failure instanceof MobulaException;
        return isClear && failure.getMessage() != null ? failure.getMessage() : failure.toString();
    }
}
