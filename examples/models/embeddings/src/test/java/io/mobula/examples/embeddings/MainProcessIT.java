package io.mobula.examples.embeddings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.examples.embeddings.Embedder.Embedding;
import io.mobula.examples.embeddings.Embedder.Text;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MainProcessIT {
    private final List<Process> processes = new ArrayList<>();

    @TempDir
    Path folder;

    @Test
    void servesInOneJvm() throws Exception {
        checkService(Map.of());
    }

    @Test
    void servesOnNodesThatHaveNeitherTheModelNorItsLibraries() throws Exception {
        String[] up = {"cluster", "up", "--foreground", "--until-stdin-ends", "--nodes", "2"};
        Process cluster = start(System.getProperty("tests.product"), "io.mobula.cli.Main", Map.of(), up);
        checkService(Map.of("MOBULA_ADDRESS", awaitOutput(cluster, "MOBULA_ADDRESS=(\\S+)")));
    }

    private void checkService(Map<String, String> environment) throws Exception {
        Path documents = Files.createDirectory(folder.resolve("documents"));
        Files.writeString(
                documents.resolve("sea.md"),
                "Manta rays glide through warm oceans and filter plankton from the water.");
        Files.writeString(
                documents.resolve("bread.txt"),
                "Knead flour, water, salt and yeast, let the dough rise, then bake it in a hot oven.");
        String[] arguments = {"--documents", documents.toString(), "--port", "0"};
        Process program = start(System.getProperty("java.class.path"), Main.class.getName(), environment, arguments);
        URI search = URI.create(awaitOutput(program, "(http://\\S+/search)"));
        URI embed = search.resolve("/embed");

        float[] vector =
                post(embed, "This is an example sentence", Embedding.class).vector();
        assertEquals(384, vector.length);
        float[] fromPython = {0.06766f, 0.06350f, 0.04871f, 0.07930f}; // the same files, with ray_embeddings.py
        for (int i = 0; i < fromPython.length; i++) assertEquals(fromPython[i], vector[i], 1e-4);
        assertEquals(384, post(embed, "word ".repeat(5_000), Embedding.class).vector().length);
        assertEquals(400, post(embed, "{}").statusCode());
        assertEquals(400, post(search, "{}").statusCode());

        assertEquals(documents.resolve("sea.md").toString(), bestFile(search, "What do big fish eat?"));
        assertEquals(documents.resolve("bread.txt").toString(), bestFile(search, "a recipe for a loaf"));

        program.toHandle().destroy();
        assertTrue(program.waitFor(1, TimeUnit.MINUTES), "The program has not ended");
        assertThrows(ConnectException.class, () -> post(embed, "{}"));
    }

    private static String bestFile(URI search, String question) throws Exception {
        return post(search, question, Search.Hits.class).hits().getFirst().file();
    }

    private static <T> T post(URI uri, String text, Class<T> answer) throws Exception {
        HttpResponse<String> response = post(uri, JsonMapper.shared().writeValueAsString(new Text(text)));
        assertEquals(200, response.statusCode(), response.body());
        return JsonMapper.shared().readValue(response.body(), answer);
    }

    private static HttpResponse<String> post(URI uri, String json) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(uri).header("Content-Type", "application/json");
            return client.send(request.POST(BodyPublishers.ofString(json)).build(), BodyHandlers.ofString());
        }
    }

    private Process start(String classPath, String main, Map<String, String> environment, String... arguments)
            throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var builder = new ProcessBuilder(java, "--enable-native-access=ALL-UNNAMED", "-cp", classPath, main);
        builder.command().addAll(List.of(arguments));
        builder.environment().remove("MOBULA_ADDRESS");
        builder.environment().put("MOBULA_DIR", folder.resolve("mobula").toString());
        builder.environment().putAll(environment);
        processes.add(builder.redirectErrorStream(true).start());
        return processes.getLast();
    }

    /** Reads the output until a line matches, and returns the first group. */
    private static String awaitOutput(Process process, String regex) throws IOException {
        var output = new StringBuilder();
        while (true) {
            String line = process.inputReader().readLine();
            assertNotNull(line, () -> "The process has ended:\n" + output);
            Matcher match = Pattern.compile(regex).matcher(line);
            if (match.find()) return match.group(1);
            output.append(line).append('\n');
        }
    }

    @AfterEach
    void endProcesses() throws InterruptedException {
        for (Process process : processes.reversed()) {
            process.toHandle().destroy();
            if (!process.waitFor(1, TimeUnit.MINUTES)) process.destroyForcibly();
        }
    }
}
