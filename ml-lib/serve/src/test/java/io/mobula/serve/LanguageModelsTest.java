package io.mobula.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** OpenAI's API before the servers of a file of deployments. */
class LanguageModelsTest extends SharedServeFixture {
    private static final String CHAT = "/v1/chat/completions";
    private static final String TOKEN = "0123456789abcdef0123";
    private static final String FILE = """
            deployments:
              large:
                command: [python3, tiny_server.py, $HOST, $PORT, the large one]
                files: [tiny_server.py]
                openai: true
                replicas: 2
              small:
                command: [python3, tiny_server.py, $HOST, $PORT, the small one]
                files: [tiny_server.py]
                openai: true
                prefix: /small
                token-secret: key
            """;

    @BeforeAll
    void deploy(@TempDir Path folder) throws Exception {
        mobula.secrets().set("key", TOKEN);
        Files.copy(TinyServer.SCRIPT, folder.resolve("tiny_server.py"));
        Path file = Files.writeString(folder.resolve("serve.yaml"), FILE);
        assertHas("Deployed small, version 1.", TinyServer.serveCommand(mobula, "deploy", file.toString()));
        ServeFixture.until(() -> ask("GET /v1/models/small", "").startsWith("200"));
    }

    private static String chat(String model, String first, String more) {
        return "{'model': '%s', 'messages': [{'role': 'user', 'content': '%s'}%s}"
                .formatted(model, first, more)
                .replace('\'', '"');
    }

    private HttpRequest request(String body) {
        return HttpRequest.newBuilder(serve.uri().resolve(CHAT))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    @Test
    void theModelChoosesTheDeployment() throws Exception {
        String[] key = {"Authorization", "Bearer " + TOKEN};
        assertHas("the large one", ask("POST " + CHAT, chat("large", "a".repeat(200_000), "]")));
        assertHas("the small one", ask("POST " + CHAT, chat("small", "a", "]"), key));
        assertHas("201 GET /props", ask("GET /small/props", "", key));
        assertEquals(
                "200 {'data':[{'created':0,'id':'large','object':'model','owned_by':'mobula'},"
                        + "{'created':0,'id':'small','object':'model','owned_by':'mobula'}],'object':'list'}",
                ask("GET /v1/models", "").replace('"', '\''));
        String form = "--b\r\nContent-Disposition: form-data; name=\"model\"\r\n\r\nlarge\r\n--b--\r\n";
        assertHas(
                "heard", ask("POST /v1/audio/transcriptions", form, "Content-Type", "multipart/form-data; boundary=b"));
    }

    @Test
    void errorsHaveTheFormOfOpenAi() throws Exception {
        assertEquals(
                "404 {'error':{'message':'No deployment has the name of this model. The models are: large, small',"
                        + "'type':'invalid_request_error','param':null,'code':'model_not_found'}}",
                ask("POST " + CHAT, chat("none", "a", "]")).replace('"', '\''));
        assertHas("\"code\":\"invalid_api_key\"", ask("POST " + CHAT, chat("small", "a", "]")));
        assertHas("400 {\"error\":{\"message\":\"The body is not valid JSON", ask("POST " + CHAT, "{"));
        assertHas("400 {\"error\":{", ask("POST /v1/%2E%2E/sicken", chat("large", "a", "]")));
        assertHas("404 {\"error\":{", ask("GET /v1/files", ""));
        assertHas(
                "422 {\"error\":{\"message\":\"no messages\"",
                ask("POST " + CHAT, "{\"model\": \"large\", \"messages\": []}"));
    }

    @Test
    void theTurnsOfAConversationReachOneReplica() throws Exception {
        var used = new HashSet<Long>();
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (int i = 0; i < 25; i++) {
                var ofConversation = new HashSet<Long>();
                for (String later : List.of("]", ", {'role': 'assistant', 'content': 'b'}]"))
                    ofConversation.add(TinyServer.pid(http.send(
                            request(chat("large", "topic " + i, later)), HttpResponse.BodyHandlers.ofString())));
                assertEquals(1, ofConversation.size());
                used.addAll(ofConversation);
            }
        }
        assertEquals(2, used.size());
    }

    @Test
    void theStatusShowsTheTokensOfStreamedAndWholeAnswers() throws Exception {
        TinyServer.on(serve, "counted", TinyServer.command("a").openAi()).deploy();
        try {
            assertTrue(ask("POST " + CHAT, chat("counted", "a", "], 'stream': true"))
                    .endsWith("data: [DONE]\n\n"));
            assertHas("200 ", ask("POST " + CHAT, chat("counted", "a", "]")));
            ServeFixture.until(() -> TinyServer.serveCommand(mobula, "status")
                    .contains(" tokens/s  10 tokens in all  first token p50 "));
            assertHas("\"firstP50Millis\"", TinyServer.serveCommand(mobula, "status", "--json"));
        } finally {
            serve.remove("counted");
        }
    }

    @Test
    void aStreamWhoseServerDiesEndsWithAnErrorEvent() throws Exception {
        TinyServer.on(serve, "dying", TinyServer.command("a").openAi()).deploy();
        URI listener = serve.uri();
        try (var client = new Socket(listener.getHost(), listener.getPort())) {
            String body = chat("dying", "a", "], 'stream': true, 'stall': true");
            String head = "POST " + CHAT + " HTTP/1.1\r\nHost: a\r\nContent-Length: " + body.length() + "\r\n\r\n";
            client.getOutputStream().write((head + body).getBytes(UTF_8));
            var begun = new ByteArrayOutputStream();
            while (!begun.toString(UTF_8).contains("\"c\""))
                begun.write(client.getInputStream().read());
            long pid = Long.parseLong(begun.toString(UTF_8).replaceFirst("(?s).*X-Pid: (\\d+).*", "$1"));
            ProcessHandle.of(pid).orElseThrow().destroyForcibly();
            String rest = new String(client.getInputStream().readAllBytes(), UTF_8);
            assertHas("data: {\"error\":{\"message\":\"The answer broke off (error id ", rest);
            assertTrue(rest.endsWith("\"code\":null}}\n\n\r\n"), rest);
        } finally {
            serve.remove("dying");
        }
    }
}
