package io.mobula.examples.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs each tutorial without a cluster. {@link TutorialsProcessIT} follows the rest of the pages. */
@Execution(ExecutionMode.CONCURRENT)
class TutorialsTest {
    @ParameterizedTest
    @CsvSource({
        "sweep-that-survives.md, Wave.java",
        "model-in-service.md, Rents.java",
        "nightly-pipeline.md, Nightly.java"
    })
    void thePageShowsItsProgramAndWhatItPrints(String name, String program, @TempDir Path folder) throws Exception {
        Page page = Page.read("docs/tutorials/" + name);
        assertEquals(List.of(Files.readString(Page.ROOT.resolve("docs/tutorials/" + program))), page.blocks("java"));
        try (var terminal = Terminal.withTestClasses(folder)) {
            terminal.copyTutorials();
            for (Command command : page.from("Run it").firstSection().commands()) terminal.run(command);
        }
    }

    /** This program needs XGBoost and a download, so the example's own test runs it. */
    @Test
    void theTutorialOnTablesShowsItsExample() throws Exception {
        Path program =
                Page.ROOT.resolve("examples/models/flight-delays/src/main/java/io/mobula/examples/flights/Main.java");
        assertEquals(
                List.of(Files.readString(program)),
                Page.read("docs/tutorials/table-to-model.md").blocks("java"));
    }
}
