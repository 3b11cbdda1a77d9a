package io.mobula.notification.send;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.cli.certificate.CertificateFolder;
import io.mobula.cli.certificate.Certificates;
import io.mobula.cli.certificate.NodeSubject;
import io.mobula.notification.Notification.Event;
import io.mobula.notification.Receiver;
import io.mobula.notification.log.Notice;
import io.mobula.notification.log.Target;
import io.mobula.notification.log.Target.Tls;
import io.mobula.run.RunClient;
import io.mobula.run.log.RunSummary;
import io.mobula.tls.Pem;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SenderTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final String NASTY = "<!channel> @all & \"$(echo no)\"\r\n.\r\nBcc: x@example.com\0 größer 🙂";
    private static final Message FAILURE = message(Event.FAILED, "", NASTY);
    private static final String LOGIN = base64("\0mailer\0pässword");

    private static Mobula mobula;
    private static RunClient client;
    private static CertificateFolder certificates;

    @BeforeAll
    static void connect(@TempDir Path folder) throws IOException {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        client = new RunClient(mobula, RunStorage.of(mobula), () -> Instant.ofEpochMilli(NOW), (_, _) -> {
            throw new AssertionError("No run is executed");
        });
        mobula.secrets().set("user", "mailer");
        mobula.secrets().set("password", "pässword");
        mobula.secrets().set("key", "whsec_" + base64("a key of twenty-four bytes"));
        certificates = new CertificateFolder(Files.createDirectory(folder.resolve("tls")));
        var authority = new Certificates(certificates);
        authority.createAuthority("test");
        Map.of("right", "127.0.0.1", "wrong", "other.example").forEach((name, host) -> {
            var _ = authority.issue(
                    new NodeSubject(name, List.of(host)), Duration.ofDays(1), Certificates.IfExists.REFUSE);
        });
    }

    @AfterAll
    static void close() {
        mobula.close();
    }

    private static Message message(Event event, String signal, String detail) {
        var notice = new Notice("e1", event, new RunSummary.Identity("job", 7, "", NOW), NOW, "", signal, detail);
        return new Message(
                "e1",
                Message.Kind.SINGLE,
                "team",
                List.of(notice),
                0,
                NOW,
                new Message.Origin(ProjectName.DEFAULT, false));
    }

    private static Receipt send(Target.Receiver receiver, Duration timeout, Message message) {
        var trusted = Optional.of(certificates.caCertificate().toString());
        return Sender.send(new Target(receiver, timeout, trusted), message, client);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    private static void assertFailed(String why, Receipt receipt) {
        assertEquals(Receipt.Kind.FAILED, receipt.kind(), receipt::toString);
        assertContains(why, receipt.detail());
    }

    /** The Python package standardwebhooks gives the same signature for this body. */
    @Test
    void aMessageNamesItsProject() {
        var notice = new Notice("e1", Event.FAILED, new RunSummary.Identity("nightly", 3, "", NOW), NOW, "", "", "");
        var message = new Message(
                "e1",
                Message.Kind.SINGLE,
                "team",
                List.of(notice),
                0,
                NOW,
                new Message.Origin(new ProjectName("sales"), false));

        assertEquals("[sales] Run nightly-3 has failed", message.subject());
        assertEquals("mobula runs show nightly-3 --project sales", new MessageText(message).command(notice));
        assertTrue(new String(MessageJson.forPrograms(message), UTF_8).contains("\"project\":\"sales\""));
    }

    @Test
    void aWebhookHasItsDocumentedFieldsAndASignature() throws Exception {
        try (var receiver = new Receiver()) {
            var hook = new Target.Webhook(new Target.Url(receiver.url("/").toString()), Optional.of("key"));
            assertEquals(Receipt.DELIVERED, send(hook, LONG, message(Event.FAILED, "", "größer")));
            Receiver.Request request = receiver.next();
            assertEquals("""
                    {"id":"e1","type":"run.failed","timestamp":"2023-11-14T22:13:20Z","data":{"notification":"team",\
                    "subject":"Run job-7 has failed","dropped":0,"events":[{"id":"e1","type":"run.failed",\
                    "time":"2023-11-14T22:13:20Z","workflow":"job","run":"job-7","key":"",\
                    "started":"2023-11-14T22:13:20Z","step":"","signal":"","detail":"größer",\
                    "command":"mobula runs show job-7"}]}}""", request.body());
            assertEquals("1700000000", request.headers().getFirst("webhook-timestamp"));
            assertEquals(
                    "v1,7yDx9/P3vlp9zIgnTvcOAK/tGW9Sd8yr2e05YwtoWUI=",
                    request.headers().getFirst("webhook-signature"));
        }
    }

    @Test
    void aChatGetsNoMentionAndItsUrlAppearsInNoFailure() throws Exception {
        try (var receiver = new Receiver()) {
            mobula.secrets().set("chat", receiver.url("/services/T0/verysecret") + "\n");
            receiver.status = 404;
            assertEquals(
                    Receipt.failed("The server has answered with status 404: no such ***"),
                    send(new Target.Slack("chat"), LONG, FAILURE));
            String text = receiver.next().text("/text");
            assertContains("&lt;!channel&gt; @" + Character.toString(0x200b) + "all &amp;", text);
            assertContains("x@example.com", text);
        }
        assertFailed("does not accept connections", send(new Target.Slack("chat"), LONG, FAILURE));
        mobula.secrets().remove("chat");
        assertFailed("chat", send(new Target.Slack("chat"), LONG, FAILURE));
    }

    @ParameterizedTest
    @CsvSource({"/, 302, Redirects are not followed", "/silent, 200, within 1 s", "/stalls, 500, within 1 s"})
    void aWebhookFollowsNoRedirectAndHasATimeLimit(String path, int status, String why) throws Exception {
        try (var receiver = new Receiver()) {
            receiver.status = status;
            var hook = new Target.Webhook(new Target.Url(receiver.url(path).toString()), Optional.empty());
            assertFailed(why, send(hook, status == 302 ? LONG : Duration.ofSeconds(1), FAILURE));
            assertTrue(receiver.requests.size() <= 1);
        }
    }

    @Test
    void aSummaryForPeopleListsWaitsFirstAndCountsTheRest() {
        var notices = new ArrayList<>(Collections.nCopies(30, FAILURE.notices().getFirst()));
        notices.addAll(message(Event.WAITING, "approve", "").notices());
        String text = new MessageText(new Message(
                        "s",
                        Message.Kind.SUMMARY,
                        "team",
                        notices,
                        4,
                        NOW,
                        new Message.Origin(ProjectName.DEFAULT, false)))
                .whole();
        assertContains("""
                Runs of job: 30 failed, 1 waiting

                - Run job-7 waits for the signal approve: mobula runs signal job-7 approve JSON
                - Run job-7 has failed: <!channel>""", text);
        assertContains("- and 11 more\n- and 4 events that were too many to keep", text);
    }

    private static MailServer server(String certificate, String scheme, Map<String, String> replies) throws Exception {
        KeyStore keys = KeyStore.getInstance(KeyStore.getDefaultType());
        keys.load(null, null);
        Certificate[] chain =
                Pem.certificates(certificates.certificate(certificate)).toArray(Certificate[]::new);
        keys.setKeyEntry("server", Pem.privateKey(certificates.key(certificate)), new char[0], chain);
        var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return new MailServer(context, scheme, replies);
    }

    private static Target.Mail mail(MailServer server, Tls tls) {
        return new Target.Mail(
                new Target.Server("127.0.0.1", server.port(), tls),
                "runs@example.com",
                List.of("a@example.com", "b@example.com"),
                Optional.of(new Target.Login("user", "password")).filter(_ -> tls != Tls.NONE));
    }

    @ParameterizedTest
    @CsvSource({"smtp, STARTTLS, 2", "smtps, IMPLICIT, 0"})
    void mailAndLoginTravelOnlyOverTlsAndTextStaysText(String scheme, Tls tls, int linesInClear) throws Exception {
        try (var server = server("right", scheme, Map.of())) {
            String signal = "=?x?= " + "🙂ü".repeat(20);
            assertEquals(Receipt.DELIVERED, send(mail(server, tls), LONG, message(Event.WAITING, signal, NASTY)));
            assertEquals(linesInClear, server.inClear.size());
            List<String> lines = server.overTls;
            assertTrue(lines.contains("AUTH PLAIN " + LOGIN));
            assertEquals(List.of(".", "QUIT"), lines.subList(lines.indexOf("."), lines.size()));
            assertTrue(lines.stream().allMatch(line -> line.matches("[ -~]{0,76}") && !line.startsWith("Bcc")));
            String subject = lines.stream()
                    .filter(line -> line.contains("=?UTF-8?B?"))
                    .map(line -> new String(Base64.getDecoder().decode(line.split("\\?", -1)[3]), UTF_8))
                    .collect(Collectors.joining());
            assertEquals("Run job-7 waits for the signal " + signal, subject);
            String body = String.join("", lines.subList(lines.indexOf("") + 1, lines.indexOf(".")));
            assertContains(
                    "    .\r\n    Bcc: x@example.com\\u0000 größer 🙂",
                    new String(Base64.getDecoder().decode(body), UTF_8));
        }
    }

    @ParameterizedTest
    @CsvSource({"smtp, STARTTLS", "smtps, IMPLICIT"})
    void aServerWithAnotherNameOrAnUnknownAuthorityGetsNothing(String scheme, Tls tls) throws Exception {
        try (var wrong = server("wrong", scheme, Map.of());
                var unknown = server("right", scheme, Map.of())) {
            assertFailed("TLS has failed", send(mail(wrong, tls), LONG, FAILURE));
            assertFailed(
                    "TLS has failed",
                    Sender.send(new Target(mail(unknown, tls), LONG, Optional.empty()), FAILURE, client));
            assertTrue(wrong.overTls.isEmpty() && unknown.overTls.isEmpty());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"STARTTLS", "NONE"})
    void aServerWithoutTlsGetsMailOnlyIfThatIsAllowed(Tls tls) throws Exception {
        try (var server = server("right", "smtp", Map.of("EHLO", "250-test\r\n250 AUTH PLAIN"))) {
            Receipt receipt = send(mail(server, tls), LONG, FAILURE);
            assertEquals(tls == Tls.NONE, server.inClear.size() > 1);
            if (tls == Tls.NONE) assertEquals(Receipt.DELIVERED, receipt);
            else assertFailed("does not offer STARTTLS", receipt);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "RCPT TO:<a@example.com>, 550 unknown, DELIVERED, refused a@example.com: 550 unknown",
        "RCPT TO:<a@example.com>, 451 later, FAILED, refused a@example.com: 451 later",
        "RCPT, 550 unknown, FAILED, b@example.com: 550 unknown",
        "., 554 spam, REFUSED, refused the mail: 554 spam",
        "., 451 later, FAILED, refused the mail: 451 later",
        "DATA, 554 no, FAILED, refused the mail: 554 no",
        "MAIL, 550 no, FAILED, refused the sender: 550 no",
        "RCPT, HTTP/1.1 400, FAILED, is not SMTP",
        "AUTH, 535 no, FAILED, refused the login: 535 no",
        "EHLO, 250 test, FAILED, offers no login"
    })
    void theReplyOfAMailServerIsExplained(String line, String reply, Receipt.Kind kind, String why) throws Exception {
        try (var server = server("right", "smtps", Map.of(line, reply))) {
            Receipt receipt = send(mail(server, Tls.IMPLICIT), LONG, FAILURE);
            assertEquals(kind, receipt.kind());
            assertContains(why, receipt.detail());
            assertEquals(
                    kind == Receipt.Kind.DELIVERED || line.equals(".") ? 1 : 0,
                    Collections.frequency(server.overTls, "."));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "approve",
                "größer 🙂🙂🙂🙂🙂🙂🙂🙂🙂🙂🙂🙂🙂🙂🙂🙂🙂🙂",
                "=?UTF-8?B?eA==?=",
                "a\r\nBcc: x@example.com"
            })
    void aReaderSeesTheSubjectAsItIs(String signal) throws Exception {
        try (var server = server("right", "smtp", Map.of())) {
            Message message = message(Event.WAITING, signal, "");
            assertEquals(Receipt.DELIVERED, send(mail(server, Tls.NONE), LONG, message));
            List<String> lines =
                    server.inClear.subList(server.inClear.indexOf("DATA") + 1, server.inClear.indexOf("."));
            var read = new MimeMessage(
                    null, new ByteArrayInputStream(String.join("\r\n", lines).getBytes(UTF_8)));
            assertEquals(message.subject(), read.getSubject());
            assertEquals(2, read.getAllRecipients().length);
            assertEquals("<e1@example.com>", read.getMessageID());
            assertEquals(NOW, read.getSentDate().toInstant().toEpochMilli());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"smtp", "smtps"})
    void anEndlessReplyIsNotKept(String scheme) throws Exception {
        try (var server = server("right", scheme, Map.of("EHLO", "250-more\r\n".repeat(200_000)))) {
            Tls tls = scheme.equals("smtp") ? Tls.STARTTLS : Tls.IMPLICIT;
            assertFailed("is not SMTP", send(mail(server, tls), LONG, FAILURE));
        }
    }

    @Test
    void aRefusedLoginIsMaskedAndASilentServerIsLeft() throws Exception {
        String password = base64("pässword");
        var replies = Map.of(
                "EHLO",
                "250-test\r\n250 AUTH=LOGIN",
                "AUTH",
                "334 ",
                base64("mailer"),
                "334 ",
                password,
                "535 " + password);
        try (var refusing = server("right", "smtps", replies);
                var silent = server("right", "smtp", Map.of("EHLO", ""))) {
            assertFailed("refused the login: 535 ***", send(mail(refusing, Tls.IMPLICIT), LONG, FAILURE));
            assertFailed("within 1 s", send(mail(silent, Tls.STARTTLS), Duration.ofSeconds(1), FAILURE));
        }
    }

    private static Target.Command command(String... words) {
        return new Target.Command(List.of(words), new TreeMap<>(Map.of("USER_NAME", "user")));
    }

    @Test
    void aCommandGetsTheMessageAndNoOtherVariables(@TempDir Path folder) throws IOException {
        String script =
                "cat > \"$0/input\"; printf %s \"$MOBULA_EVENT_RUN $USER_NAME $1\" > \"$0/text\"; pwd > \"$0/folder\"";
        assertEquals(Receipt.DELIVERED, send(command("sh", "-c", script, folder.toString(), "$HOME"), LONG, FAILURE));
        var json = JsonMapper.shared().readTree(folder.resolve("input"));
        assertEquals(NASTY, json.at("/data/events/0/detail").asString());
        assertEquals("job-7 mailer $HOME", Files.readString(folder.resolve("text")));
        assertFalse(
                Files.exists(Path.of(Files.readString(folder.resolve("folder")).strip())));

        Path names = folder.resolve("names");
        String list = "BEGIN { for (name in ENVIRON) print name > \"" + names + "\" }";
        assertEquals(Receipt.DELIVERED, send(command("awk", list), LONG, FAILURE));
        Set<String> inherited = Files.readAllLines(names).stream()
                .filter(System.getenv()::containsKey)
                .collect(Collectors.toSet());
        assertTrue(
                Set.of("PATH", "HOME", "LANG", "LC_ALL", "TZ", "TMPDIR").containsAll(inherited), inherited::toString);
    }

    @Test
    void aCommandThatFailsOrDoesNotEndIsExplained() {
        assertFailed("exit code 3. no ***", send(command("sh", "-c", "echo no $USER_NAME >&2; exit 3"), LONG, FAILURE));
        assertFailed("cannot be started", send(command("/no/such program"), LONG, FAILURE));
        assertFailed("not ended within 1 s", send(command("yes"), Duration.ofSeconds(1), FAILURE));
    }

    @Test
    void aLoginInASecretUrlReachesTheServerAndItsWishForAPauseComesBack() throws Exception {
        try (var receiver = new Receiver()) {
            receiver.status = 429;
            mobula.secrets().set("login-url", receiver.url("/s3cr3t").toString().replace("//", "//ann:s3cr3t@"));
            Receipt receipt =
                    send(new Target.Webhook(new Target.SecretUrl("login-url"), Optional.empty()), LONG, FAILURE);
            assertEquals(
                    "Basic " + base64("ann:s3cr3t"), receiver.next().headers().getFirst("Authorization"));
            assertFailed("status 429", receipt);
            assertFalse(receipt.detail().contains("s3cr3t"), receipt::detail);
            assertEquals(Duration.ofMinutes(30), receipt.retryAfter());
        }
    }

    @Test
    void theMailOfAStepIsNotRepeatedIfSomeRecipientsHaveIt() throws Exception {
        try (var server = server("right", "smtp", Map.of("RCPT TO:<b@example.com>", "550 unknown"))) {
            var body = new SendText(new Target(mail(server, Tls.NONE), LONG, Optional.empty()), "Totals", "7 rows");
            String outcome = mobula.submit(() -> {
                        var failure = assertThrows(SendText.NotDelivered.class, body::run);
                        return failure.getMessage() + ", retry " + failure.retryMayHelp();
                    })
                    .get();
            assertContains("b@example.com: 550 unknown. The other recipients have got the mail, retry false", outcome);
            assertTrue(
                    server.inClear.containsAll(List.of("Subject: Totals", base64("7 rows\r\n"))),
                    server.inClear::toString);
        }
    }
}
