package io.mobula.controlapi.definitions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.controlapi.ApiFixture;
import io.mobula.controlapi.cluster.OneNode;
import io.mobula.credential.Role;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class DefinitionsProcessIT {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final String PATH = "/api/v1/definitions";
    private static final String ECHO = """
            name: echo
            inputs:
              word: {type: text}
            steps:
              same:
                value: ${{ input.word }}
            """;

    private static OneNode node;
    private static ApiFixture api;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        node = new OneNode(folder);
        api = node.api();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void startsAFileWithItsInputAndKeyUnchanged() throws IOException {
        String word = "$HOME 'ü' `id`";
        JsonNode outcome = upload(
                "action=start&file=%s&key=%s&input=%s"
                        .formatted(encoded("it's/echo.yaml"), encoded(word), encoded("{\"word\": \"" + word + "\"}")),
                Map.of("it's/echo.yaml", ECHO));

        assertEquals("echo-1", outcome.path("run").asString(""), outcome::toString);
        assertEquals("[\"Started run echo-1\"]", outcome.get("output").toString());
        assertEquals("[]", outcome.get("notes").toString());
        String command =
                api.get("/api/v1/jobs/" + outcome.get("id").asString()).ok().toString();
        assertTrue(command.contains("JobCommand") && !command.contains("`id`"), command);
        JsonNode log =
                api.get("/api/v1/jobs/" + outcome.get("id").asString() + "/log").ok();
        assertEquals(outcome.get("output"), log.get("lines"));
        JsonNode run = node.await(
                "/api/v1/runs/echo-1",
                details -> !details.at("/run/state").asString().equals("running"));
        assertEquals(word, run.at("/run/key").asString());
        assertEquals(word, api.get("/api/v1/runs/echo-1/value/download").text());
        assertTrue(api.get("/api/v1/audit")
                .ok()
                .get("items")
                .valueStream()
                .anyMatch(entry -> entry.path("subject").equals(outcome.get("id"))
                        && entry.toString().contains("runner")));
    }

    @Test
    void aSourceOwnsItsWorkflowsAcrossUploads() throws IOException {
        String text = ECHO.replace("echo", "owned");
        JsonNode first = upload("action=apply&file=.&source=billing&prune=true", Map.of("a.yaml", text));
        assertEquals("succeeded", first.get("state").asString(), first::toString);
        var changed = new HashMap<>(Map.of("a.yaml", text + "labels: {team: billing}"));
        JsonNode foreign = upload("action=register&file=a.yaml", changed);
        assertTrue(foreign.toString().contains("source 'billing', and this file is of 'upload:'"), foreign::toString);
        changed.put("mobula.yaml", "source: billing");
        JsonNode own = upload("action=register&file=a.yaml", changed);
        assertEquals(2, api.get("/api/v1/workflows/owned").ok().get("version").asInt(), own::toString);
    }

    @Test
    void answersMistakesWithTheirLines() throws IOException {
        JsonNode outcome =
                upload("action=register&file=echo.yaml", Map.of("echo.yaml", ECHO.replace("value", "valeu")));

        assertEquals("DEFINITION_INVALID", outcome.path("code").asString(""), outcome::toString);
        JsonNode mistake = outcome.at("/mistakes/0");
        assertEquals(
                "echo.yaml:6:5",
                mistake.get("file").asString() + ":" + mistake.get("line") + ":" + mistake.get("column"));
    }

    @Test
    void textsOfTheUserAreNotTakenForCodesOrPlaces() throws IOException {
        String file = "a:1:2: b.yaml";
        JsonNode outcome =
                upload("action=register&file=" + encoded(file), Map.of(file, ECHO + "\"[NOT_FOUND] \": 1\n"));

        assertEquals("DEFINITION_INVALID", outcome.path("code").asString(""), outcome::toString);
        assertEquals(file, outcome.at("/mistakes/0/file").asString());
        assertEquals(7, outcome.at("/mistakes/0/line").asInt());
    }

    @Test
    void aFailureHasItsCodeAndItsMessageInFields() throws IOException {
        var files = Map.of("a.yaml", ECHO.replace("echo", "keyed"));
        String start = "action=start&file=a.yaml&key=k&input=";
        var _ = upload(start + encoded("{\"word\": \"a\"}"), files);

        JsonNode taken = upload(start + encoded("{\"word\": \"b\"}"), files);
        JsonNode wrong = upload(start + encoded("{\"wrod\": \"b\"}"), files);

        assertEquals("RUN_KEY_TAKEN", taken.path("code").asString(""), taken::toString);
        assertEquals("DEFINITION_INVALID", wrong.path("code").asString(""), wrong::toString);
        assertEquals(
                "mobula: " + wrong.get("message").asString(),
                wrong.at("/output/0").asString());
    }

    @Test
    void aPythonModuleThatCannotBeImportedGivesItsPlace() throws IOException {
        JsonNode outcome = upload("action=start&file=flows:count", Map.of("flows.py", "x = 1\ny = 1 / 0\n"));

        assertEquals(
                "[{\"file\":\"flows.py\",\"line\":2,\"column\":1,\"message\":\"ZeroDivisionError: division by zero\"}]",
                outcome.get("mistakes").toString(),
                outcome::toString);
    }

    @Test
    void anUploadedFunctionKeepsTheScheduleThatAProgramHasSet(@TempDir Path folder) throws Exception {
        String flows = """
                import mobula
                @mobula.workflow
                def yearly(w, word: str): return word
                """;
        String program = flows + """
                client = mobula.connect()
                client.schedule(yearly, {"word": "${{ 1 }}"}, cron="@yearly", start_paused=True)
                print(client.start_registered("yearly", {"word": "a"}).result())
                """;
        assertEquals("a\n", python(folder, "main.py", program));

        JsonNode outcome = upload("action=register&file=flows:yearly&takeOver=true", Map.of("flows.py", flows));

        assertEquals("succeeded", outcome.get("state").asString(), outcome::toString);
        String trigger = api.get("/api/v1/triggers/yearly.schedule").ok().toString();
        assertTrue(trigger.contains("${{ 1 }}"), trigger);
    }

    @Test
    void refusesBadUploadsBeforeAJobStarts() throws IOException {
        byte[] good = zip(Map.of("echo.yaml", ECHO));
        String start = PATH + "?action=start&file=echo.yaml";
        long jobs = submitted();

        assertEquals("403 ROLE_TOO_LOW", api.as(Role.VIEWER).post(start, good).problem());
        for (byte[] bad :
                List.of(zip(Map.of("../echo.yaml", ECHO)), zip(Map.of("/echo.yaml", ECHO)), ECHO.getBytes(UTF_8)))
            assertEquals("400 BAD_REQUEST", api.post(start, bad).problem());
        assertEquals(
                "400 BAD_REQUEST",
                api.post(start + "&input=1", zip(Map.of(DefinitionCommand.INPUT_FILE, "2")))
                        .problem());
        for (String query : List.of("start&file=../a.yaml", "start&file=/a.yaml", "deploy&file=a.yaml&key=k"))
            assertEquals(
                    "400 BAD_REQUEST", api.post(PATH + "?action=" + query, good).problem());
        assertEquals(
                "400 REQUEST_INVALID",
                api.post(PATH + "?action=start&file=--help", good).problem());
        assertEquals("404 NOT_FOUND", api.get(PATH + "/job-none").problem());
        assertEquals(jobs, submitted());
    }

    @Test
    void thePythonProgramOfThePagePrintsWhatThePageShows(@TempDir Path folder) throws Exception {
        String page = Files.readString(ROOT.resolve("docs/python-client.md"));
        String program = page.split("```python\n", 2)[1].split("```\n", 2)[0];

        String printed = python(folder, "letters.py", program);

        assertTrue(page.contains("$ python letters.py\n" + printed + "```"), printed);
    }

    @Test
    void aFileRunsAPythonWorkflowThatGetsASignalAndReturnsAPickle(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("outer.yaml"), """
                name: outer
                steps:
                  inner: {workflow: "flows:gate", input: {rate: 0.5}}
                """);
        String program = """
                import mobula

                @mobula.workflow
                def gate(w, rate):
                    return w.task("pair", tuple, [rate, w.signal("go")])

                if __name__ == "__main__":
                    run = mobula.connect().start_file("outer.yaml")
                    run.signal("go", {"by": "me"})
                    run.result()
                    print(run.step_result("inner/pair"))
                """;

        assertEquals("(0.5, {'by': 'me'})\n", python(folder, "flows.py", program));
    }

    private static String python(Path folder, String file, String program) throws IOException, InterruptedException {
        Files.writeString(folder.resolve(file), program);
        var builder = new ProcessBuilder("python3", "-B", file).directory(folder.toFile());
        builder.environment()
                .put("PYTHONPATH", ROOT.resolve("ml-lib/python/src/main/python").toString());
        builder.environment().put("MOBULA_ADDRESS", api.uri().toString());
        builder.environment().put("MOBULA_TOKEN", api.token());
        Process process = builder.start();
        try {
            assertEquals(
                    0,
                    process.waitFor(),
                    () -> process.errorReader(UTF_8).lines().collect(Collectors.joining("\n")));
            return new String(process.getInputStream().readAllBytes(), UTF_8);
        } finally {
            process.destroyForcibly();
        }
    }

    private static long submitted() {
        return api.get("/api/v1/jobs")
                .ok()
                .get("items")
                .valueStream()
                .filter(job -> job.has("command"))
                .count();
    }

    private static JsonNode upload(String query, Map<String, String> files) throws IOException {
        JsonNode accepted =
                api.as(Role.RUNNER).post(PATH + "?" + query, zip(files)).ok();
        if (!accepted.has("id")) return accepted;
        String id = accepted.get("id").asString();
        return node.await(
                PATH + "/" + id + "?waitMillis=30000",
                now -> !now.get("state").asString().equals("running"));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    private static byte[] zip(Map<String, String> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (var file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }
}
