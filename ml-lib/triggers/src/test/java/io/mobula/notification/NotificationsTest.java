package io.mobula.notification;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.error.ValueException;
import io.mobula.notification.Notification.Event;
import io.mobula.notification.cli.NotificationsCommand;
import io.mobula.run.cli.TextTerminal;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/** Notifications as an embedded program and the command use them. */
@Timeout(120)
class NotificationsTest {
    private static final Workflow<String, String> FAILS = Workflow.durable(
            "job",
            String.class,
            (w, why) -> w.task("load").retry(Retry.none()).run(() -> {
                if (why.isEmpty()) return "loaded";
                throw new IllegalStateException(why);
            }));

    @TempDir
    private Path folder;

    private Mobula mobula;
    private Notifications notifications;
    private Receiver receiver;

    @BeforeEach
    void connect() throws IOException {
        receiver = new Receiver();
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        notifications = Notifications.on(mobula);
    }

    @AfterEach
    void close() {
        receiver.close();
        mobula.close();
    }

    private Notification hook(String name, String path) {
        return Notification.of(name, Channel.webhook(receiver.url(path)));
    }

    private void failRun(String why) {
        assertThrows(WorkflowException.class, Workflows.on(mobula).start(FAILS, why)::result);
    }

    private String command(int exitCode, String... arguments) {
        var text = new StringWriter();
        var terminal = new TextTerminal(new PrintWriter(text), new PrintWriter(text), mobula);
        assertEquals(exitCode, new NotificationsCommand().run(List.of(arguments), terminal));
        return text.toString();
    }

    private static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @Test
    void reportsAFailureButNotOneFromBeforeTheRule() throws Exception {
        failRun("old");
        notifications.set(hook("team", "/"));
        assertEquals("loaded", Workflows.on(mobula).start(FAILS, "").result());
        failRun("no \"file\"\nü");
        Receiver.Request request = receiver.next();
        assertEquals("run.failed", request.text("/type"));
        assertEquals("job-3", request.text("/data/events/0/run"));
        assertContains("no \"file\"\nü", request.text("/data/events/0/detail"));
        assertEquals(request.text("/id"), request.headers().getFirst("webhook-id"));
    }

    @Test
    void reportsAWaitWithTheCommandThatAnswersIt() throws Exception {
        notifications.set(hook("team", "/"));
        Signal<Boolean> signal = Signal.of("it's ok", Boolean.class);
        var _ = Workflows.on(mobula).start(Workflow.durable("release", (w, _) -> w.signal(signal)), null);
        assertEquals(
                "mobula runs signal release-1 'it'\\''s ok' JSON --local",
                receiver.next().text("/data/events/0/command"));
    }

    @Test
    void aProgramThatEndsAfterAFailureStillReportsIt() {
        notifications.set(hook("team", "/"));
        failRun("last words");
        mobula.close();
        assertEquals(1, receiver.requests.size());
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        assertEquals(0, Notifications.on(mobula).status("team").unsent());
    }

    @Test
    void aSilentChannelDelaysNoOtherRuleAndNoRecord() throws Exception {
        try (var silent = new Receiver()) {
            var dead = Channel.webhook(silent.url(Receiver.SILENT)).timeout(Duration.ofMinutes(10));
            notifications.set(Notification.of("dead", dead));
            notifications.set(hook("team", "/"));
            failRun("first");
            assertEquals("job-1", silent.next().text("/data/events/0/run"));
            failRun("second");
            assertEquals("job-1", receiver.next().text("/data/events/0/run"));
            assertEquals("job-2", receiver.next().text("/data/events/0/run"));
            while (notifications.status("dead").unsent() < 2) Thread.onSpinWait();
            notifications.remove("dead");
        }
    }

    @Test
    void theCommandListsTestsShowsAndRemoves() {
        assertContains("There are no notifications", command(0));
        notifications.set(
                hook("team", "/in").forWorkflow("job").on(Event.FAILED).slowAfter(Duration.ofMinutes(90)));
        assertContains("team|job|failed, slow after 90 min|webhook||active", command(0, "list"));
        assertContains("It is delivered.", command(0, "test", "team"));
        receiver.status = 404;
        assertContains("status 404: no such /in", command(1, "test", "team"));
        String shown = command(0, "show", "team");
        assertContains("Problem:  The server has answered with status 404", shown);
        assertContains("|delivered|1|Test of notification team", shown);
        var json = JsonMapper.shared().readTree(command(0, "--json"));
        assertEquals("failed", json.at("/0/deliveries/0/outcome").asString());
        assertContains("is removed", command(0, "remove", "team"));
        assertEquals(
                NotificationException.Code.NOTIFICATION_UNKNOWN,
                assertThrows(NotificationException.class, () -> command(0, "remove", "team"))
                        .code());
        assertThrows(IllegalArgumentException.class, () -> command(0, "test", "team", "--json"));
    }

    @Test
    void refusesMissingAndUnusableSecretsWithoutRepeatingThem() {
        Notification chat = Notification.of("chat", Channel.slack("url"));
        assertThrows(ValueException.class, () -> notifications.set(chat));
        mobula.secrets().set("url", "https://a b/hunter2");
        for (Executable wrong : List.<Executable>of(
                () -> notifications.set(chat),
                () -> Channel.slack("https://chat.example/hunter2").toString(),
                () -> Channel.webhook(URI.create("https://me:hunter2@example.com/"))
                        .toString(),
                () -> Channel.mail(URI.create("smtp://me:hunter2@example.com"), "a@b", List.of("a@b"))
                        .toString()))
            assertFalse(assertThrows(IllegalArgumentException.class, wrong)
                    .toString()
                    .contains("hunter2"));
        assertEquals(List.of(), notifications.list());
    }

    @Test
    void refusesValuesThatCannotBeUsed() {
        URI server = URI.create("smtp://example.com");
        Channel mail = Channel.mail(server, "a@example.com", List.of("b@example.com"));
        for (Supplier<Object> wrong : List.<Supplier<Object>>of(
                () -> Notification.of("a/b", mail),
                () -> Notification.of("a", mail).forWorkflow(""),
                () -> Notification.of("a", mail).on(),
                () -> Notification.of("a", mail).slowAfter(Duration.ZERO),
                () -> Channel.mail(server, "a@example.com", List.of()),
                () -> Channel.mail(server, "a@example.com", List.of("b@example.com>\r\nRCPT TO:<c@example.com")),
                () -> Channel.mail(URI.create("example.com:25"), "a@example.com", List.of("b@example.com")),
                () -> Channel.webhook(URI.create("file:///tmp")),
                () -> mail.login("user", "password").withoutTls(),
                () -> mail.withoutTls().login("user", "password"),
                () -> mail.signedWith("key"),
                () -> mail.timeout(Duration.ofHours(1)),
                () -> mail.trust(Path.of("ca.pem")),
                () -> Channel.command(),
                () -> Channel.command("true").withSecrets(Map.of("A=B", "key"))))
            assertThrows(IllegalArgumentException.class, wrong::get);
    }

    @Test
    void trustWithoutTlsGivesAWarning() {
        Channel mail = Channel.mail(URI.create("smtp://localhost"), "a@example.com", List.of("b@example.com"));
        Channel hook = Channel.webhook(receiver.url("/hook"));
        Path pem = folder.resolve("ca.pem");
        var logged = new ListAppender<ILoggingEvent>();
        var log = (Logger) LoggerFactory.getLogger(Notifications.class);
        logged.start();
        log.addAppender(logged);
        try {
            notifications.set(Notification.of("usual", hook));
            notifications.set(Notification.of("secure", mail.trust(pem)));
            notifications.set(Notification.of("hook", hook.trust(pem)));
            notifications.set(Notification.of("relay", mail.trust(pem).withoutTls()));
        } finally {
            log.detachAppender(logged);
        }
        assertEquals(
                List.of("hook", "relay"),
                logged.list.stream().map(event -> event.getArgumentArray()[0]).toList());
    }

    @Test
    void reportsEachRetryOfATaskAndOfABlockButNotTheLastFailure() throws Exception {
        notifications.set(hook("team", "/").on(Notification.Event.RETRYING));
        Retry once = new Retry(1, List.of(), Duration.ofMillis(1), 1, 0, Optional.empty());
        Workflow<Void, String> flaky = Workflow.durable(
                "flaky",
                Void.class,
                (w, _) -> w.block("all")
                        .retry(once)
                        .run(() -> w.task("load").retry(once).run(() -> Files.readString(Path.of("no-such-file")))));
        assertThrows(WorkflowException.class, Workflows.on(mobula).start(flaky, null)::result);

        var subjects = new ArrayList<String>();
        while (subjects.size() < 3) {
            Receiver.Request request = receiver.next();
            assertEquals("run.retrying", request.text("/type"));
            assertContains("no-such-file", request.text("/data/events/0/detail"));
            subjects.add(request.text("/data/subject"));
        }
        mobula.close();

        assertEquals(
                List.of(
                        "Run flaky-1 will try step all/load again",
                        "Run flaky-1 will try step all again",
                        "Run flaky-1 will try step all~2/load again"),
                subjects);
        assertEquals(0, receiver.requests.size());
    }
}
