package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.serve.monitor.ServeMonitor;
import io.mobula.serve.openai.TokenFigures;
import io.mobula.workflow.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The examples of the page about servers, with uvicorn, llama.cpp and OpenAI's client. */
@Timeout(900)
@EnabledIfSystemProperty(named = "tests.python.models", matches = ".+")
class RealServersTest extends SharedServeFixture {
    private static final String PYTHON = System.getProperty("tests.python.models", "");

    private static final String SHOUT = """
            from websockets.sync.client import connect
            with connect("ws://127.0.0.1:8000/shout", proxy=None) as socket:
                socket.send("manta " * 100_000)
                print(socket.recv() == "MANTA " * 100_000, end="")
            """;

    private static final String MORE_OF_OPENAI = """
            import openai
            print([model.id for model in client.models.list()], end=" ")
            print(client.completions.create(model="chat", prompt="One, two,", max_tokens=3).usage.completion_tokens, end=" ")
            try:
                client.chat.completions.create(model="other", messages=[question])
            except openai.NotFoundError as error:
                print(error.code, end="")
            """;

    private static List<String> blocks(String language) throws IOException {
        return Stream.of(Files.readString(Path.of("../../docs/servers.md")).split("```" + language + "\n", -1))
                .skip(1)
                .map(rest -> rest.substring(0, rest.indexOf("```")))
                .toList();
    }

    private void deploy(String yaml, Path folder) throws Exception {
        String text = yaml.replace("listen: {port: 8000}\n", "");
        Path file = Files.writeString(folder.resolve("serve.yaml"), text);
        assertHas("Deployed ", TinyServer.serveCommand(mobula, "deploy", file.toString()));
    }

    private String python(String code) throws Exception {
        return Command.of(
                        PYTHON, "-c", code.replace("127.0.0.1:8000", serve.uri().getAuthority()))
                .environment("NO_PROXY", "127.0.0.1")
                .call()
                .text();
    }

    @Test
    void anUnchangedFastApiApplicationAnswers(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("shop.py"), blocks("python").getFirst());
        deploy(blocks("yaml").getFirst().replace("[uvicorn,", "['" + PYTHON + "', -m, uvicorn,"), folder);
        ServeFixture.until(() -> ask("GET /items/7", "").equals("200 {\"number\":7}"));
        assertHas("422 {\"detail\":", ask("GET /items/seven", ""));
        assertHas("/items/{number}", ask("GET /openapi.json", ""));
        assertEquals("True", python(SHOUT));
        serve.remove("shop");
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.llama", matches = ".+")
    void theClientOfOpenAiStreamsFromLlamaCpp(@TempDir Path folder) throws Exception {
        String converter = TinyServer.SCRIPT
                .resolveSibling("smol_gguf.py")
                .toAbsolutePath()
                .toString();
        Command.of(PYTHON, converter, folder.resolve("smol.gguf").toString()).call();
        String program = "['" + System.getProperty("tests.llama") + "', --threads, 1,";
        deploy(blocks("yaml").get(1).replace("[llama-server,", program), folder);
        ServeFixture.until(() -> ask("GET /v1/models/chat", "").startsWith("200"));
        // Even at temperature 0, the model does not stop after its first sentence on every machine.
        String firstSentence = blocks("python").get(1).replace("stream=True", "stream=True, max_tokens=7");
        assertEquals(
                "The capital of France is Paris.['chat'] 3 model_not_found", python(firstSentence + MORE_OF_OPENAI));
        var monitor = new ServeMonitor(mobula.withNamespace(Serve.NAMESPACE));
        ServeFixture.until(() -> monitor.tokenFigures().values().stream()
                        .mapToLong(TokenFigures::tokens)
                        .sum()
                == 7 + 3);
        serve.remove("chat");
    }
}
