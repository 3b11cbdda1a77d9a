package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.mobula.notification.Channel;
import io.mobula.notification.Notification;
import io.mobula.trigger.Overlap;
import io.mobula.trigger.Trigger;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.file.loaded.AttachedNotification;
import io.mobula.workflow.file.loaded.AttachedTrigger;
import io.mobula.workflow.file.loaded.Attachment;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The triggers and notifications of a file equal their forms in Java. They are only read, and never set. */
class AttachmentsTest extends FileTests {
    private static final String NAME = "job.a";
    private static final Duration HOUR = Duration.ofHours(1);
    private static final URI SERVER = URI.create("https://server.example");

    private List<Attachment> read(String section, String keys) {
        Path file = write("w.yaml", "{name: job, steps: {s: {value: 1}}, " + section + ": {a: {" + keys + "}}}");
        return WorkflowFile.read(file, new ProgramLoader(getClass().getClassLoader()), Optional.empty())
                .attachments();
    }

    static Stream<Arguments> triggers() {
        return Stream.of(
                arguments(
                        "every: 1h, start-paused: false, overlap: skip",
                        Trigger.every(NAME, HOUR).overlap(Overlap.SKIP)),
                arguments(
                        "every: 1h, unless: {succeeded: load, within: 2h}",
                        Trigger.every(NAME, HOUR).unlessSucceeded("load", HOUR.multipliedBy(2))),
                arguments(
                        "after: load, ends: [failed, cancelled]",
                        Trigger.after(NAME, "load", RunStatus.State.FAILED, RunStatus.State.CANCELLED)),
                arguments("changed: [orders, prices]", Trigger.changed(NAME, "orders", "prices")),
                arguments(
                        "files: 's3://bucket/in', matching: '*.csv', poll-every: 1h, region: eu-west-1,"
                                + " endpoint: 'https://server.example', credentials: {key-id: id, key: word}",
                        Trigger.files(NAME, "s3://bucket/in")
                                .matching("*.csv")
                                .pollEvery(HOUR)
                                .region("eu-west-1")
                                .endpoint(SERVER)
                                .credentials("id", "word")));
    }

    @ParameterizedTest
    @MethodSource("triggers")
    void aTriggerEqualsThatOfJava(String keys, Trigger trigger) {
        assertEquals(List.of(new AttachedTrigger(trigger, "job", Optional.empty())), read("triggers", keys));
    }

    static Stream<Arguments> channels() {
        String mailKeys = "server: 'smtp://server.example', from: a@example.org, to: [b@example.org]";
        Channel mail = Channel.mail(URI.create("smtp://server.example"), "a@example.org", List.of("b@example.org"));
        return Stream.of(
                arguments("slack: chat, timeout: 5s", Channel.slack("chat").timeout(Duration.ofSeconds(5))),
                arguments(
                        "webhook: 'https://server.example', signed-with: seal, trust: /ca.pem",
                        Channel.webhook(SERVER).signedWith("seal").trust(Path.of("/ca.pem"))),
                arguments("webhook-in-secret: hook", Channel.webhookInSecret("hook")),
                arguments(
                        "mlflow: 'https://server.example', experiment: nightly",
                        Channel.mlflow(SERVER).experiment("nightly")),
                arguments("mail: {" + mailKeys + ", tls: false}", mail.withoutTls()),
                arguments(
                        "mail: {" + mailKeys + ", tls: true, login: {user: me, password: word}}",
                        mail.login("me", "word")));
    }

    @ParameterizedTest
    @MethodSource("channels")
    void aNotificationEqualsThatOfJava(String keys, Channel channel) {
        assertEquals(
                List.of(new AttachedNotification(Notification.of(NAME, channel).forWorkflow("job"))),
                read("notify", keys));
    }
}
