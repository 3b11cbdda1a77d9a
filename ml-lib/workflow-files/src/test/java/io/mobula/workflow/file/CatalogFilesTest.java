package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class CatalogFilesTest extends FileTests {
    @Test
    void commandsFindTheirAssetsInTheChosenEnvironment() throws IOException {
        Files.createDirectory(folder.resolve("test"));
        write("test/raw.txt", "b\na\n");
        write("catalog.yaml", "assets: {'text.{name}': '{name}.txt'}\nenvironments: {test: {root: test}}\n");
        Path file = write("w.yaml", """
                name: first
                catalog: catalog.yaml
                steps:
                  head:
                    shell: head -n 1 "$MOBULA_ASSET_TEXT_SORTED" > "$MOBULA_ASSET_TEXT_FIRST"
                    reads: text.sorted
                    produces: text.first
                  sort:
                    shell: sort "$MOBULA_ASSET_TEXT_RAW" > "$MOBULA_ASSET_TEXT_SORTED"
                    reads: text.raw
                    produces: text.sorted
                """);
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("journal")))) {
            Printed slice = command(() -> mobula, "run", file, "--env", "test", "--up-to", "text.sorted");
            Printed rest = command(() -> mobula, "run", file, "--env", "test", "--missing-assets");

            assertContains("head skipped", slice.err());
            assertContains("sort skipped", rest.err());
            assertEquals("a\n", Files.readString(folder.resolve("test/first.txt")));
            assertContains(
                    "has no environment",
                    command(() -> mobula, "run", file, "--env", "tset").err());
        }
    }
}
