package io.mobula.examples.pages;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.examples.basics.GuideCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the guides to tasks, actors and objects without a cluster. A whole program is taken from its page. All other
 * Java blocks are parts of {@link GuideCases}, and the {@code text} blocks are its output. {@code
 * test_remote_pages.py} runs the Python tabs.
 */
@Execution(ExecutionMode.CONCURRENT)
class CoreGuidesTest {
    private static final Path CASES = Page.ROOT.resolve("examples/src/test/java/io/mobula/examples/basics");

    /** {@link GuidesProcessIT} follows the part of {@code scale.md} that needs a cluster. */
    @ParameterizedTest
    @CsvSource({
        "scale.md, 0, Primes.java",
        "scale.md, 1, Primes.java",
        "tasks.md, 0, Words.java",
        "actors.md, 0, Scores.java",
        "objects.md, 0, Prices.java",
        "debugging.md, 0, Broken.java"
    })
    void aWholeProgramPrintsWhatThePageShows(String name, int index, String file, @TempDir Path folder)
            throws Exception {
        Page page = guide(name);
        try (var terminal = Terminal.withTestClasses(folder)) {
            terminal.save(file, page.blocks("java").get(index));
            terminal.run(page.commands().get(index));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "tasks.md, TaskCases.java",
        "actors.md, ActorCases.java",
        "objects.md, ObjectCases.java",
        "debugging.md, TaskCases.java"
    })
    void theFragmentsOfAPageArePartOfItsCases(String name, String cases) throws IOException {
        String source = Page.unindented(Files.readString(CASES.resolve(cases)));
        List<String> fragments = guide(name).blocks("java").stream()
                .skip(1)
                .map(Page::unindented)
                .toList();
        assertFalse(fragments.isEmpty());
        for (String fragment : fragments)
            assertTrue(source.contains(fragment), () -> name + " has other code than " + cases + ":\n" + fragment);
    }

    /** One CPU is the hardest case: a fragment that needs two would wait for ever. */
    @Test
    void theFragmentsPrintWhatThePagesShow(@TempDir Path folder) throws Exception {
        var shown = new ArrayList<String>();
        for (String name : List.of("tasks.md", "actors.md", "objects.md", "debugging.md")) {
            List<String> outputs = guide(name).blocks("text");
            assertFalse(outputs.isEmpty(), name);
            for (String output : outputs) shown.addAll(output.lines().toList());
        }
        try (var terminal = Terminal.withTestClasses(folder)) {
            terminal.run(new Command("./mobula run -XX:ActiveProcessorCount=1 " + GuideCases.class.getName(), shown));
        }
    }

    private static Page guide(String name) throws IOException {
        return Page.read("docs/guides/" + name);
    }
}
