package io.mobula.python.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.python.Python;
import io.mobula.python.PythonModel;
import io.mobula.python.PythonService;
import io.mobula.serve.Handle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The Python code of the pages about serving. {@code PagesTest} compares the page's Java code with this file. */
@Timeout(600)
class ServingPagesTest extends ServingFixture {
    private static final Path ROOT = Path.of("../..");
    private static final String LISTEN = "listen: {port: 8000}\n";

    record Mood(String mood) {}

    private static String block(String language) throws IOException {
        return block("# Serving", language);
    }

    /** Returns the first block of this language below a heading. */
    private static String block(String heading, String language) throws IOException {
        String page = Files.readString(ROOT.resolve("docs/serve.md"));
        String rest = page.substring(page.indexOf(heading));
        return rest.split("```" + language + "\n", 2)[1].split("```", 2)[0];
    }

    @Test
    void theCodeOfThePageRuns(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("moods.py"), block("python"));
        Path file =
                Files.writeString(folder.resolve("serve.yaml"), block("yaml").replace(LISTEN, ""));
        assertEquals("0 Deployed mood, version 1.\n", command("deploy", file));
        assertEquals(
                "200 {\"mood\":\"happy\"}",
                post("/mood", "{\"text\": \"a good day\"}").join());
        assertEquals("200 \"a\"\n\"day\"\n", get("/words?text=a+day"));

        PythonService moods = Python.project(folder)
                .service("moods:Moods")
                .argument("good", List.of("good", "great"))
                .post("/mood", "classify");
        Handle<PythonModel> handle = moods.deploy(serve.deployment("mood", PythonModel.class));
        Mood mood = handle.call(model -> model.call(Mood.class, "classify", Map.of("text", "great")))
                .get();
        assertEquals(new Mood("happy"), mood);
    }

    @Test
    void theCodeOfTheSectionAboutKeysRuns(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("shops.py"), block("## Routing by key", "python"));
        String text = block("## Routing by key", "yaml").replace(LISTEN, "");
        assertEquals(
                "0 Deployed forecast, version 1.\n",
                command("deploy", Files.writeString(folder.resolve("serve.yaml"), text)));
        assertEquals(
                "200 \"oslo will sell 8\"",
                post("/forecast", "{\"shop\": \"oslo\", \"items\": 4}").join());
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.python.models", matches = ".+")
    void theTextGeneratorStreamsWhatTransformersGenerates(@TempDir Path folder) throws IOException {
        Path example = ROOT.resolve("examples/python/text-generator");
        Files.writeString(folder.resolve("generator.py"), Files.readString(example.resolve("generator.py")) + """

                    def expected(self, prompt):
                        given = self.tokenizer(prompt, return_tensors="pt").to(self.device)
                        output = self.model.generate(**given, max_new_tokens=8, do_sample=False)
                        yield from map(self.tokenizer.decode, output[0, -8:].tolist())
                """);
        String python = "python: {interpreter: \"" + System.getProperty("tests.python.models") + "\"}\n";
        String text = Files.readString(example.resolve("serve.yaml"))
                .replace(LISTEN, python)
                .replace("{/generate:", "{/expected: expected, /generate:");
        assertEquals(
                "0 Deployed generator, version 1.\n",
                command("deploy", Files.writeString(folder.resolve("serve.yaml"), text)));
        String tokens = get("/generate?prompt=The+sea+is&tokens=8&temperature=0");
        assertEquals(get("/expected?prompt=The+sea+is"), tokens);
        assertEquals(8, tokens.lines().count(), tokens);
        assertTrue(get("/generate?prompt=The+sea+is&tokens=2").startsWith("200"));
        assertTrue(get("/generate?prompt=a&tokens=5000").startsWith("400"));
        assertTrue(get("/generate?prompt=").startsWith("400"));
    }
}
