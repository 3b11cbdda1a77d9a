package io.mobula.examples.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.workflow.file.WorkflowFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the code in the docs compiles, or is taken from the examples, which are compiled and run. */
class PagesTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @ParameterizedTest
    @CsvSource({
        "tasks.md, examples/src/main/java/io/mobula/examples/basics/Main.java",
        "train.md, examples/src/main/java/io/mobula/examples/training/Main.java"
                + " examples/src/main/java/io/mobula/examples/training/ShardedData.java",
        "serve.md, examples/src/main/java/io/mobula/examples/serving/Main.java"
                + " ml-lib/python/src/test/java/io/mobula/python/serve/ServingPagesTest.java",
        "workflows.md, examples/src/main/java/io/mobula/examples/workflow/Main.java"
                + " examples/src/main/java/io/mobula/examples/workflow/Tenants.java"
                + " examples/src/main/java/io/mobula/examples/workflow/Sales.java",
        "repairing-runs.md, examples/src/main/java/io/mobula/examples/workflow/Invoices.java",
        "notifications.md, examples/src/main/java/io/mobula/examples/workflow/Alerts.java",
        "triggers.md, examples/src/main/java/io/mobula/examples/workflow/Automation.java",
        "assets.md, examples/src/main/java/io/mobula/examples/workflow/Orders.java",
        "artifacts.md, examples/src/main/java/io/mobula/examples/workflow/Artifacts.java",
        "maven.md, examples/applications/spring-boot/src/main/java/shop/Quotes.java",
        "testing.md, ml-lib/testkit/src/test/java/io/mobula/testkit/ReleaseTest.java"
                + " ml-lib/testkit/src/test/java/io/mobula/testkit/TestKitTest.java"
    })
    void theCodeOfAPageIsPartOfItsExample(String page, String examples) throws IOException {
        var source = new StringBuilder();
        for (String example : examples.split(" ", -1))
            source.append(Page.unindented(Files.readString(Page.ROOT.resolve(example))));
        List<String> fragments = Page.read("docs/" + page).blocks("java").stream()
                .filter(block -> !block.contains("static void main("))
                .filter(block -> !block.contains("ParallelModel")) // DJL is not among these examples
                .map(Page::unindented)
                .toList();
        assertFalse(fragments.isEmpty());
        for (String fragment : fragments)
            assertTrue(
                    source.toString().contains(fragment),
                    () -> page + " has other code than " + examples + ":\n" + fragment);
    }

    @ParameterizedTest
    @CsvSource({"tune.md, Valley.java", "workflows.md, Letters.java", "keys.md, Carts.java"})
    void theFirstProgramOfAPagePrintsWhatThePageShows(String name, String file, @TempDir Path folder) throws Exception {
        Page page = Page.read("docs/" + name);
        try (var terminal = Terminal.withTestClasses(folder)) {
            terminal.save(file, page.blocks("java").getFirst());
            terminal.run(page.commands().getFirst());
        }
    }

    @ParameterizedTest
    @CsvSource({"0, gradle/build.gradle.kts", "1, kotlin/src/main/kotlin/shop/Orders.kt"})
    void theKotlinOfAPageIsAFileOfItsExample(int block, String file) throws IOException {
        assertEquals(
                Files.readString(Page.ROOT.resolve("examples/applications/" + file))
                        .strip(),
                Page.read("docs/maven.md").blocks("kotlin").get(block).strip());
    }

    @Test
    void theFirstProgramOfPythonPrintsWhatThePageShows(@TempDir Path folder) throws Exception {
        Page page = Page.read("docs/python.md");
        try (var terminal = Terminal.withTestClasses(folder)) {
            terminal.save("ml/stats.py", page.blocks("python").getFirst());
            terminal.save("Stats.java", page.blocks("java").getFirst());
            terminal.run(page.commands().getFirst());
        }
    }

    @ParameterizedTest
    @CsvSource({"serve.md, '', Moods.java", "serve-http.md, '', Notebook.java", "serve.md, Routing by key, Shops.java"})
    void aProgramOfServeAnswersItsRequest(String name, String heading, String file, @TempDir Path folder)
            throws Exception {
        Page whole = Page.read("docs/" + name);
        Page page = (heading.isEmpty() ? whole : whole.from(heading)).firstSection();
        try (var terminal = Terminal.withTestClasses(folder)) {
            terminal.save(file, page.blocks("java").getFirst());
            terminal.runUntilShown(page.commands().get(0));
            for (var command : page.commands().subList(1, page.commands().size())) terminal.run(command);
        }
    }

    @Test
    void theFirstProgramPrintsWhatTheReadmeSays(@TempDir Path folder) throws Exception {
        Page readme = Page.read("README.md");
        try (var terminal = Terminal.withTestClasses(folder)) {
            terminal.save("First.java", readme.blocks("java").getFirst());
            terminal.run(readme.commands().getFirst());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tasks.md", "from-airflow.md"})
    void theFirstProgramOfAPageCompiles(String page, @TempDir Path folder) throws IOException {
        compile(
                folder.resolve("Page.java"),
                Page.read("docs/" + page).blocks("java").getFirst());
    }

    @Test
    void theProgramAboutGpusCompiles(@TempDir Path folder) throws IOException {
        compile(
                folder.resolve("Page.java"),
                Page.read("docs/gpus.md").blocks("java").getFirst());
    }

    @ParameterizedTest
    @CsvSource({
        "api, api",
        "ml-lib/workflow, workflow",
        "ml-lib/triggers, trigger",
        "ml-lib/triggers, notification",
        "ml-lib/tune, tune",
        "ml-lib/train, train",
        "ml-lib/serve, serve"
    })
    void theExampleInTheGuideOfAPackageCompiles(String module, String name, @TempDir Path folder) throws IOException {
        String guide =
                Files.readString(Page.ROOT.resolve(module + "/src/main/java/io/mobula/" + name + "/package-info.java"));
        Matcher snippet = Pattern.compile("(?s)\\{@snippet :\n(.*?) \\* }\n \\*\n \\* <h2>")
                .matcher(guide);
        assertTrue(snippet.find());
        compile(folder.resolve("Page.java"), snippet.group(1).replaceAll("(?m)^ \\*", ""));
    }

    @Test
    void theFileForUsersOfArgoAndKestraLoads(@TempDir Path folder) throws IOException {
        String text = Page.read("docs/from-airflow.md").blocks("yaml").getLast();
        Path file = Files.writeString(folder.resolve("nightly.yaml"), text);
        assertEquals("nightly", WorkflowFile.load(file).name());
    }

    /** {@code test_remote_pages.py} runs the Python program. */
    @Test
    void theIndexHasTheProgramsOfTheReadmeAndAFileThatLoads(@TempDir Path folder) throws IOException {
        Page readme = Page.read("README.md");
        Page index = Page.read("docs/index.md");
        assertEquals(readme.blocks("java"), index.blocks("java"));
        assertEquals(readme.blocks("python"), index.blocks("python"));
        Path file = Files.writeString(
                folder.resolve("nightly.yaml"), index.blocks("yaml").getFirst());
        assertEquals("nightly", WorkflowFile.load(file).name());
    }

    /** The blocks are fragments: their statics become fields, and their other lines the body of a method. */
    @Test
    void theCodeOfTheProgramsPageCompiles(@TempDir Path folder) throws IOException {
        Page page = Page.read("docs/programs.md");
        List<String> arrow = page.from("Apache Arrow").firstSection().blocks("java");
        List<String> blocks = page.blocks("java").stream()
                .filter(block -> !arrow.contains(block))
                .toList();
        assertFalse(blocks.isEmpty());
        for (String block : blocks) {
            var lines = block.lines()
                    .collect(Collectors.partitioningBy(line -> line.startsWith("static "), Collectors.joining("\n")));
            compile(folder.resolve("Page.java"), """
                    import java.util.Random;
                    class Page {
                        %s
                        static int train(int epochs) { return epochs; }
                        static int simulate(Random random) { return random.nextInt(); }
                        static void run(io.mobula.api.Mobula mobula, String[] arguments) {
                            %s
                        }
                    }
                    """.formatted(lines.get(true), lines.get(false)));
        }
    }

    @Test
    void theCodeAboutArrowIsPartOfItsExample() throws IOException {
        Path example = Page.ROOT.resolve("examples/src/test/java/io/mobula/examples/arrow/Prices.java");
        String source = Page.unindented(Files.readString(example));
        Page section = Page.read("docs/programs.md").from("Apache Arrow").firstSection();
        assertFalse(section.blocks("java").isEmpty());
        for (String block : section.blocks("java")) assertTrue(source.contains(Page.unindented(block)), block);
    }

    private static void compile(Path file, String source) throws IOException {
        Files.writeString(file, source);
        var messages = new ByteArrayOutputStream();
        int code = ToolProvider.getSystemJavaCompiler()
                .run(null, messages, messages, "-proc:none", "-cp", CLASS_PATH, file.toString());
        assertEquals(0, code, messages.toString(StandardCharsets.UTF_8));
    }
}
