package io.mobula.notification;

import static io.mobula.trigger.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mobula.notification.Notification.Event;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The definitions of channels and of their rules. Nothing is sent. */
class ChannelTest {
    private static final Path PEM = Path.of("/etc/own.pem");
    private static final Channel WEBHOOK = Channel.webhook(URI.create("https://example.org/in"));
    private static final Channel SLACK = Channel.slack("url");
    private static final Channel MAIL = mail("smtp://mail.example.org");
    private static final Channel COMMAND = Channel.command("page", "--now");
    private static final Channel MLFLOW = Channel.mlflow(URI.create("http://mlflow.example.org"));

    private static Channel mail(String server) {
        return Channel.mail(URI.create(server), "me@example.org", List.of("a@example.org", "b@example.org"));
    }

    private static void assertChannel(Channel channel, String description, String... secrets) {
        assertEquals(description, channel.toString());
        assertEquals(List.of(secrets), channel.target().receiver().secretNames());
    }

    @Test
    void aChannelNamesAllItsOptionsAndSecrets() {
        assertChannel(WEBHOOK, "webhook https://example.org/in");
        assertChannel(
                Channel.webhookInSecret("url")
                        .trust(PEM)
                        .timeout(Duration.ofSeconds(90))
                        .signedWith("key"),
                "webhook in secret url, signed with secret key, timeout 90 s, trusting /etc/own.pem",
                "url",
                "key");
        assertChannel(SLACK.timeout(Duration.ofMinutes(10)), "Slack webhook in secret url, timeout 10 min", "url");
        assertChannel(COMMAND, "command page --now");
        assertChannel(
                COMMAND.withSecrets(Map.of("B", "second")).withSecrets(Map.of("A", "first")),
                "command page --now, with secrets {A=first, B=second}",
                "first",
                "second");
        assertChannel(MLFLOW, "MLflow http://mlflow.example.org");
        assertChannel(
                MLFLOW.withSecrets(Map.of("MLFLOW_TRACKING_TOKEN", "token")).experiment("shop"),
                "MLflow http://mlflow.example.org, experiment shop, with secrets {MLFLOW_TRACKING_TOKEN=token}",
                "token");
    }

    @Test
    void theSchemeOfAMailServerChoosesItsTlsAndItsUsualPort() {
        String mail = "mail to a@example.org, b@example.org from me@example.org by ";
        assertChannel(MAIL, mail + "smtp://mail.example.org:587");
        assertChannel(
                mail("smtp://mail.example.org:25/").withoutTls(), mail + "smtp://mail.example.org:25 without TLS");
        assertChannel(
                mail("SMTPS://mail.example.org").login("user", "password"),
                mail + "smtps://mail.example.org:465, login in secrets user and password",
                "user",
                "password");
        assertRefused("always uses TLS", mail("smtps://mail.example.org")::withoutTls);
        assertRefused("in clear", () -> MAIL.withoutTls().login("user", "password"));
        assertRefused("in clear", () -> MAIL.login("user", "password").withoutTls());
    }

    private static void assertOnlyFor(Set<Channel> kinds, Function<Channel, Channel> option) {
        for (Channel channel : List.of(WEBHOOK, SLACK, MAIL, COMMAND, MLFLOW)) {
            if (kinds.contains(channel)) assertNotEquals(channel, option.apply(channel));
            else assertRefused("an option of", () -> option.apply(channel));
        }
    }

    @Test
    void anOptionChangesTheChannelOrIsRefused() {
        assertOnlyFor(Set.of(WEBHOOK), channel -> channel.signedWith("key"));
        assertOnlyFor(Set.of(MAIL), channel -> channel.login("user", "password"));
        assertOnlyFor(Set.of(MAIL), Channel::withoutTls);
        assertOnlyFor(Set.of(MLFLOW), channel -> channel.experiment("shop"));
        assertOnlyFor(Set.of(COMMAND, MLFLOW), channel -> channel.withSecrets(Map.of("MLFLOW_TRACKING_TOKEN", "t")));
        assertOnlyFor(Set.of(WEBHOOK, SLACK, MAIL), channel -> channel.trust(PEM));
    }

    @Test
    void addressesThatCannotWorkAreRefused() {
        for (String server : List.of(
                "smtp:mail",
                "smtp://mail.example.org/inbox",
                "smtp://mail.example.org?tls=no",
                "smtp://mail.example.org:0",
                "smtp://mail.example.org:65536",
                "smtp://" + "a.".repeat(128) + "example.org"))
            assertRefused("A mail server needs the form", () -> mail(server));
        assertRefused(
                "up to 2000 characters", () -> Channel.webhook(URI.create("https://example.org/" + "a".repeat(2_000))));
        URI server = URI.create("smtp://mail.example.org");
        for (int count : List.of(0, 51))
            assertRefused(
                    "has " + count + " recipients",
                    () -> Channel.mail(server, "me@example.org", Collections.nCopies(count, "a@example.org")));
        assertRefused("absolute path", () -> WEBHOOK.trust(Path.of("own.pem")));
    }

    @Test
    void commandsAndVariablesThatCannotWorkAreRefused() {
        for (String[] words : new String[][] {{}, {"", "argument"}, {"echo", "a\0b"}, {"echo", "a".repeat(8_000)}})
            assertRefused("A command needs a program", () -> Channel.command(words));
        assertRefused("'1A' cannot be the name of a variable", () -> COMMAND.withSecrets(Map.of("1A", "key")));
        Map<String, String> fifty = IntStream.range(0, 50).boxed().collect(Collectors.toMap(i -> "V" + i, _ -> "key"));
        Channel full = COMMAND.withSecrets(fifty);
        assertRefused("up to 50 secrets", () -> full.withSecrets(Map.of("MORE", "key")));
        assertRefused("The variables for MLflow are", () -> MLFLOW.withSecrets(Map.of("TOKEN", "key")));
        assertRefused("is blank", () -> MLFLOW.experiment(" "));
    }

    @Test
    void textsAndTimesThatWouldBeCutAreRefused() {
        assertRefused("this one has 40001", () -> SLACK.message("a".repeat(40_001)));
        assertRefused("not all blank", () -> SLACK.message(" "));
        assertRefused("one line of up to 500", () -> MAIL.message("a".repeat(501), "text"));
        assertRefused("one line of up to 500", () -> MAIL.message("two\nlines", "text"));
        assertRefused("option of Slack only", () -> MAIL.message("text"));
        assertRefused("option of mail only", () -> SLACK.message("subject", "text"));
        for (Duration wrong : List.of(Duration.ZERO, Duration.ofMillis(1_500), Duration.ofDays(3_661))) {
            assertRefused("from 1 s to 10 min", () -> SLACK.timeout(wrong));
            assertRefused(
                    "from 1 s to 10 years", () -> Notification.of("team", SLACK).slowAfter(wrong));
        }
    }

    @Test
    void aRuleWithALimitKeepsTheEventSlowInAnyOrderOfOptions() {
        Notification rule = Notification.of("team", SLACK);
        Notification limited = rule.slowAfter(Duration.ofHours(2)).on(Event.SUCCEEDED, Event.FAILED);
        assertEquals(
                "team: failed, slow after 2 h, succeeded; all workflows; Slack webhook in secret url",
                limited.toString());
        assertEquals(limited, rule.on(Event.FAILED, Event.SUCCEEDED).slowAfter(Duration.ofHours(2)));
        assertNotEquals(limited, limited.forWorkflow("nightly"));
        assertRefused("needs an event", rule::on);
        assertRefused("cannot be the name of a workflow", () -> rule.forWorkflow("a b"));
    }
}
