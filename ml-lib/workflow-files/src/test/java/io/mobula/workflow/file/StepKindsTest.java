package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mobula.notification.send.MailServer;
import io.mobula.output.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepKindsTest extends RunningFileTests {
    private static final Path ROOT = Files.exists(Path.of("docs")) ? Path.of("") : Path.of("../..");

    /** Compiles the kind of the manual into a new folder. */
    private Path compile(String name, UnaryOperator<String> edit) throws IOException {
        String source = Files.readString(ROOT.resolve("docs/step-kinds.md"))
                .split("```java\n", 2)[1]
                .split("```", 2)[0];
        Path classes = folder.resolve(name);
        Files.writeString(
                Files.createDirectories(classes.resolve("META-INF/services")).resolve(StepKind.class.getName()),
                "acme.Split");
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-d",
                                classes.toString(),
                                write("Split.java", edit.apply(source)).toString()));
        return classes;
    }

    private Printed with(String action, String classes, String step) {
        return command(
                this::mobula, action, write("w.yaml", "name: job\nclass-path: " + classes + "\nsteps:\n  a: " + step));
    }

    @Test
    void aJarAddsAKindToLintSchemaAndRuns() throws IOException {
        Path classes = compile("one", source -> source);
        String step = "{split: {text: '${{ run.id }}', by: '-'}}";
        assertContains("The separator", command(this::mobula, "schema", classes).out());
        assertContains(
                "Did you mean \"text\"?",
                with("lint", "one", "{split: {txet: a}}").err());
        assertContains(
                "w.yaml:4:14: \"by\" is empty",
                with("lint", "one", "{split: {text: a, by: ''}}").err());
        assertContains(
                "Did you mean \"parts\"?",
                with("lint", "one", step + "\nresult: ${{ steps.a.part }}").err());
        assertEquals(
                "job",
                with("run", "one", step + "\nresult: ${{ steps.a.parts[0] }}")
                        .out()
                        .strip());

        var _ = compile("changed", source -> source.replace("-1", "0"));
        assertNotEquals(
                with("lint", "one", step).out(), with("lint", "changed", step).out());
        var _ = compile("taken", source -> source.replace("\"split\"", "\"retry\""));
        assertContains(
                "which steps have already", with("lint", "taken", "{value: 1}").err());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
                {sql: {database: {url: "jdbc:none:a"}, run: SELECT 1}} → no JDBC driver accepts
                {sql: {database: {url: "jdbc:none:a?password=b"}, run: SELECT 1}} → the URL has a password
                {sql: {database: {url: "${{ run.id }}"}, run: SELECT 1}} → must be known before the run
                {sql: {database: {url-in-secret: a}, run: SELECT 1, max-rows: 1.5}} → must be a whole number
                {sql: {database: {url-in-secret: a}, run: SELECT 1}, with: {}} → Indent it below "sql"
                {slack: {url-in-secret: "http://localhost/key", text: a}} → the name of a secret, not its value
                {slack: {url-in-secret: a}} → "text" is missing
                {mail: {server: "smtp://localhost", from: a@b, to: c@d, subject: "a\\nBcc: e@f", text: a}} → must be one line
                {http: {url-in-secret: a, path: "${{ run.id }}"}} → must begin with / or ?
                {s3: {get: "s3://a/b"}} → needs the S3 module
                {python: "a:b"} → needs the dependency io.mobula:mobula-ml
                """)
    void lintFinds(String step, String message) {
        assertContains(message, mistakes(write("w.yaml", "name: job\nsteps:\n  a: " + step)));
    }

    @Test
    void aMailReachesEachRecipient() throws Exception {
        try (var server = new MailServer(SSLContext.getDefault(), "smtp", Map.of())) {
            String file = """
        name: job
        steps:
          a:
            mail: {server: 'smtp://127.0.0.1:%d', tls: false, from: runs@example.org,
              to: [a@example.org, b@example.org], subject: 'Done: ${{ run.id }}', text: Loaded}
        """.formatted(server.port());
            assertEquals("null", json(file, Map.of()));
            for (String line : List.of("RCPT TO:<a@example.org>", "RCPT TO:<b@example.org>", "Subject: Done: job-1"))
                assertContains(line, server.inClear.toString());
        }
    }

    @Test
    void slackGetsPlainText() throws IOException {
        try (var server = new EchoServer(folder)) {
            mobula().secrets().set("chat", server.url() + "/hook");
            assertEquals(
                    "null",
                    json(
                            "{name: job, steps: {a: {slack: {url-in-secret: chat, text: '<!channel> ${{ run.id }}'}}}}",
                            Map.of()));
            assertContains("&lt;!channel&gt; job-1", Files.readString(folder.resolve("request")));
            String trusting =
                    "{name: job, steps: {a: {retry: 0, slack: {url-in-secret: chat, text: a, trust: /ca.pem}}}}";
            assertContains("without TLS", failure(start(trusting, Map.of())));
        }
    }

    @Test
    void aUrlFromASecretTakesAPathAndStaysOutOfFailures() throws IOException {
        try (var server = new EchoServer(folder)) {
            String file =
                    "{name: job, inputs: {v: text}, steps: {a: {retry: 0, http: {url-in-secret: api, path: '?v=${{ input.v }}'}}}}";
            mobula().secrets().set("api", server.url() + "/query");
            assertEquals("\"a&b #\"", json(file, Map.of("v", "a&b #")));
            mobula().secrets().set("api", server.url() + "/missing/private");
            String message = failure(start(file, Map.of("v", "a")));
            assertContains("404", message);
            assertFalse(message.contains("private"), message);
        }
    }
}
