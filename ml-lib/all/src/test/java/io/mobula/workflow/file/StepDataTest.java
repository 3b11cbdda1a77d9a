package io.mobula.workflow.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.Command;
import io.mobula.workflow.Content;
import io.mobula.workflow.HttpCall;
import io.mobula.workflow.SecretUses;
import io.mobula.workflow.file.body.RecordRecipe;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Output, files and answers on their way to the next step and to the user. */
class StepDataTest extends FileTests {
    private Mobula mobula;
    private EchoServer server;

    @BeforeEach
    void open() throws IOException {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")));
        server = new EchoServer(folder);
    }

    @AfterEach
    void close() throws ReflectiveOperationException {
        mobula.close();
        server.close();
        SecretUses.forgetSecrets();
    }

    private Printed run(String steps) {
        Path file = write("w.yaml", "name: data\ndefaults: {retry: 0}\n" + steps.replace("URL", server.url()));
        return command(() -> mobula, "run", file);
    }

    private String result(String steps) {
        Printed printed = run(steps);
        assertEquals(0, printed.exitCode(), printed.err());
        return printed.out().strip();
    }

    @Test
    void aSecretInTheDataReachesTheNextStepButIsNeitherShownNorStored() throws IOException {
        mobula.secrets().set("port", "5432");
        mobula.secrets().set("user", "canary");
        Printed printed = run("""
                steps:
                  query: {shell: 'echo "$USER" "1${PORT}1"', secrets: {PORT: port, USER: user}}
                  use: {shell: 'rev rows; cat rows >&2', write: {rows: "${{ steps.query }}"}}
                result: ["${{ steps.use }}", "${{ steps.query }}"]
                """);
        assertEquals("[\"123451 yranac\",\"*** 1***1\"]", printed.out().strip());
        assertEquals(3, printed.exitCode());
        assertContains("The result contains a secret", printed.err());
        assertFalse(printed.err().contains("canary"), printed.err());
        assertEquals(List.of(), SecretUses.filesWith("canary", folder.resolve("mobula")));
    }

    @Test
    void theExitCodeIsZeroOnlyIfTheBytesOfTheResultAreUnchanged() {
        mobula.secrets().set("port", "5432");
        Path file = write("w.yaml", "name: data\nsteps: {a: {shell: 'printf \"\\\\377$P\"', secrets: {P: port}}}");
        PrintStream usual = System.out;
        var out = new ByteArrayOutputStream();
        try {
            System.setOut(new PrintStream(out));
            assertEquals(3, command(() -> mobula, "run", file).exitCode());
            assertEquals(0, command(() -> mobula, "run", file, "--show-secrets").exitCode());
            assertEquals("ÿ***ÿ5432", out.toString(StandardCharsets.ISO_8859_1));
            System.out.close();
            assertEquals(1, command(() -> mobula, "run", file, "--show-secrets").exitCode());
        } finally {
            System.setOut(usual);
        }
    }

    @Test
    void outputsWhoseOrderAsNumbersDiffersCannotBeCompared() {
        Printed printed = run("""
                steps:
                  a: {command: [echo, 9]}
                  b: {command: [echo, 10]}
                  c: {value: later, when: "${{ steps.a > steps.b }}"}
                """);
        assertEquals("", printed.out().strip());
        assertContains("Convert both with number", printed.err());
    }

    @Test
    void aFailedRequestShowsThePathOfADownloadAndTheTitleOfAPage() {
        assertContains(
                "/missing/…/sales_2026-03-01.csv got status 404",
                run("steps: {a: {http: 'URL/missing/k3yAbCdEfGhIjK/sales_2026-03-01.csv?key=x'}}")
                        .err());
        assertContains(
                server.url().replace("http://", "POST to ") + " got status 404: Not Found",
                run("steps: {a: {http: {url: URL/missing, body: '<!DOCTYPE html><title>Not Found</title>'}}}")
                        .err());
    }

    @Test
    void aRelativePathOfACacheNamesItsSource() {
        assertContains("It comes from ${{ input.dir }}", run("""
                inputs: {dir: {type: text, default: data}}
                steps: {a: {command: ls, cache: {for: 1d, files: "${{ input.dir }}"}}}
                """).err());
    }

    @Test
    void theOutcomeOfASuccessCanBeUsedAsText() {
        assertEquals("1", result("""
                steps: {a: {value: 1}}
                finally: {b: {command: [test, "${{ outcome.path }}${{ outcome.message }}", "=", ""]}}
                """));
    }

    @Test
    void planWarnsOfAMissingSecretOfAStep() {
        Path file = write("w.yaml", "name: data\nsteps: {a: {command: ls, secrets: {A: port}}}");
        assertContains(
                "2:39: warning: the cluster has no secret \"port\"",
                command(() -> mobula, "plan", file).err());
        mobula.secrets().set("port", "5432");
        assertEquals("", command(() -> mobula, "plan", file).err());
    }

    @Test
    void aComparisonFailsIfItsAnswerDependsOnWhetherATextIsANumber() {
        String file = """
                steps:
                  a: {command: [echo, '{"id": "5", "ok": true}']}
                  b: {value: "${{ %s }}"}
                """;
        assertContains(
                "only one is a text",
                run(file.formatted("steps.a.json.id == 5")).err());
        assertContains(
                "another order as texts",
                run(file.formatted("steps.a.json.id < '10'")).err());
        assertEquals("true", result(file.formatted("steps.a.json.id != 6 and steps.a.json.id < '6'")));
    }

    @Test
    void aRepeatedKeyInJsonGivesAWarning() {
        Printed printed = run("""
                steps:
                  a: {command: [echo, '{"id": 1, "id": 2.50}']}
                  b: {value: "${{ steps.a.json.id }}"}
                """);
        assertEquals("2.50", printed.out().strip());
        assertContains("has a key twice in one object", printed.err());
        assertContains("\"id\"", printed.err());
    }

    @Test
    void aRepeatedKeyBetweenStepsIsInTheLogOfTheRunOnceAlsoAfterARetry() {
        Printed failed = run("""
                steps:
                  a: {command: [echo, '{"id": 4, "id": 5}']}
                  b: {when: "${{ steps.a.json.id == 5 }}", command: ["false"]}
                """);
        Printed retried = runOrRetry(() -> mobula, folder.resolve("w.yaml"), "retry", "data-1");

        assertEquals(1, warningsOfRepeatedKeys(failed), failed.err());
        // A retry prints only the lines that it adds to the log.
        assertEquals(0, warningsOfRepeatedKeys(retried), retried.err());
    }

    private static long warningsOfRepeatedKeys(Printed printed) {
        return printed.err()
                .lines()
                .filter(line -> line.matches(".*\\| Warning: .*has a key twice.*"))
                .count();
    }

    @Test
    void longOutputKeepsAllItsLines() {
        assertEquals("[300000,\"1\"]", result("""
                steps:
                  list: {command: [seq, "300000"]}
                result: ["${{ length(steps.list.lines) }}", "${{ steps.list.lines[0] }}"]
                """));
    }

    @Test
    void onlyLineEndsAreCutFromAText() {
        assertEquals("[[\"a\\tb\\t\",\"\\t\\t\",\"c\\rd\\t\\t\"],\" x \"]", result("""
                steps:
                  rows: {shell: 'printf "a\\tb\\t\\r\\n\\t\\t\\n\\nc\\rd\\t\\t\\n"'}
                  word: {shell: 'printf " x \\r\\n\\n"'}
                result: ["${{ steps.rows.lines }}", "${{ steps.word }}"]
                """));
    }

    @Test
    void binaryOutputIsPassedAsBytesAndRefusedAsText() {
        String binary = "steps:\n  pack: {shell: 'printf \"\\377\\n\"'}\n";
        assertEquals("{\"packed\":{\"base64\":\"/wo=\"}}", result(binary + "result: {packed: \"${{ steps.pack }}\"}"));
        Printed refused = run(binary + "  use: {command: [echo, \"${{ steps.pack }}\"]}");
        assertEquals(1, refused.exitCode());
        assertContains("(2 bytes) is not text in UTF-8. Pass it on as a file", refused.err());
    }

    @SuppressWarnings("ArrayRecordComponent") // only its types are read
    record Check(byte[] array, Content content) {}

    @Test
    void aRecordOfAJavaStepGetsTheBytes() {
        var printed = new Command.Result("aGk=\n", Map.of(), Map.of());
        RecordComponent[] components = Check.class.getRecordComponents();
        assertArrayEquals("aGk=\n".getBytes(ISO_8859_1), (byte[]) RecordRecipe.convert(printed, components[0]));
        assertEquals(Content.of("aGk=\n"), RecordRecipe.convert(printed, components[1]));
    }

    @Test
    void anAnswerIsUnpackedAndReadInItsCharset() throws Exception {
        for (String variant : List.of("plain", "gzip", "deflate", "raw-deflate")) {
            HttpCall.Answer answer = post(variant, "Zürich")
                    .header("Content-Type", "text/csv; charset=ISO-8859-1")
                    .header("Reply-Type", "text/csv; Charset=\"latin1\"")
                    .call();
            assertEquals("Zürich", answer.text(), variant);
            assertArrayEquals("Zürich".getBytes(ISO_8859_1), answer.body().bytes(), variant);
        }
    }

    @Test
    void anAnswerThatIsNotWholeTextIsNeverGuessed() throws Exception {
        HttpCall.Answer latin =
                post("plain", "").withBody(Content.of("ü".getBytes(ISO_8859_1))).call();
        assertContains(
                "not text in UTF-8",
                assertThrows(IllegalStateException.class, latin::text).getMessage());
        HttpCall.Answer packed = post("br", "abc").call();
        assertContains(
                "compressed with br",
                assertThrows(IllegalStateException.class, packed::text).getMessage());
        HttpCall.Answer odd = post("plain", "abc")
                .header("Reply-Type", "text/plain; charset=none")
                .call();
        assertContains(
                "unknown charset none",
                assertThrows(IllegalStateException.class, odd::text).getMessage());
        assertThrows(IOException.class, post("cut", "abc")::call);
        assertThrows(IllegalArgumentException.class, post("plain", "half \ud83d")::call);
    }

    private HttpCall post(String variant, String text) {
        return new HttpCall("POST", URI.create(server.url() + "/" + variant), Map.of(), text);
    }
}
