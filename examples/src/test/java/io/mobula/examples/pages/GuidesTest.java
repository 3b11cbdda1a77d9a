package io.mobula.examples.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.examples.pages.Guide.Language;
import io.mobula.workflow.file.WorkflowFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the guides to sweeps, serving and pipelines without a cluster. {@link GuidesProcessIT} follows the rest of the pages. */
@Execution(ExecutionMode.CONCURRENT)
class GuidesTest {
    /** This program needs XGBoost and a download, so the example's own test runs it. */
    @Test
    void theGuideOnTablesShowsItsExample() throws Exception {
        Path program =
                Page.ROOT.resolve("examples/models/flight-delays/src/main/java/io/mobula/examples/flights/Main.java");
        assertEquals(
                List.of(Files.readString(program)),
                Page.read("docs/guides/table-to-model.md").blocks("java"));
    }

    @ParameterizedTest
    @EnumSource
    void aGuideBeginsWithWholeFilesAndThenShowsPartsOfFiles(Guide guide) throws Exception {
        var files = guide.files().values();
        for (String language : List.of("java", "python", "yaml")) {
            List<String> blocks = guide.page().blocks(language);
            assertTrue(files.contains(blocks.getFirst()), blocks::getFirst);
            for (String block : blocks)
                assertTrue(
                        files.stream().map(Page::unindented).anyMatch(file -> file.contains(Page.unindented(block))),
                        block);
        }
    }

    @ParameterizedTest
    @CsvSource({"SWEEP, local", "SERVE, ''"})
    void theJavaProgramOfAGuidePrintsTheSameWithoutACluster(Guide guide, String argument, @TempDir Path folder)
            throws Exception {
        Command first = guide.commands(Language.JAVA).stream()
                .filter(command -> command.line().startsWith("./mobula run "))
                .findFirst()
                .orElseThrow();
        try (var terminal = Terminal.withTestClasses(folder)) {
            guide.copyTo(terminal);
            terminal.run(new Command(first.line() + " " + argument, first.output()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void thePipelineAddsUpADayInEachLanguage(Language language, @TempDir Path folder) throws Exception {
        String workflow = "exec \"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
                + " -cp \"$PAGE_CLASS_PATH\" io.mobula.cli.Main workflow";
        try (var terminal = Terminal.withTestClasses(folder)) {
            Guide.PIPELINE.copyTo(terminal);
            for (Command command :
                    Guide.PIPELINE.page().from("Run it").firstSection().commands()) {
                if (language.uses(command))
                    terminal.run(new Command(command.line().replace("./mobula workflow", workflow), command.output()));
            }
        }
        assertEquals("2026-03-01: 24.20\n", Files.readString(folder.resolve("sales/2026-03-01/total.txt")));
    }

    @ParameterizedTest
    @CsvSource({"wave/wave.yaml, wave", "nightly/schedule.yaml, nightly"})
    void aWorkflowFileOfAGuideLoads(String file, String name) {
        assertEquals(
                name,
                WorkflowFile.load(Page.ROOT.resolve("docs/guides/" + file)).name());
    }
}
