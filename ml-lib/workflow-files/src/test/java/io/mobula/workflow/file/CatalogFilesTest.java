package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class CatalogFilesTest extends FileTests {
    @Test
    void aTableStepWithoutItsModuleFailsOnce() {
        write("in.csv", "n\n1\n");
        Path file = write("w.yaml", """
                name: lacking
                catalog: {store: store, assets: {in: in.csv}}
                steps:
                  copy: {table: {read: in}, produces: out}
                """);
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("journal")))) {
            String printed = command(() -> mobula, "run", file).err();

            assertContains("`mobula --with data`", printed);
            assertFalse(printed.contains("attempt"), printed);
        }
    }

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
            Printed rest = command(() -> mobula, "run", file, "--env", "test", "--missing");

            assertContains("head skipped", slice.err());
            assertContains("sort skipped", rest.err());
            assertEquals("a\n", Files.readString(folder.resolve("test/first.txt")));
            assertContains(
                    "has no environment",
                    command(() -> mobula, "run", file, "--env", "tset").err());
        }
    }

    @Test
    void mistakesOfTableStepsAreFoundWhenTheFileIsRead() {
        String found = mistakes(write("w.yaml", """
                name: wrong
                catalog: {store: store}
                steps:
                  a: {table: {read: x}}
                  b: {table: {read: x, group-by: city}, produces: y}
                  c: {table: {read: x, map: java.lang.String}, produces: z}
                  d:
                    table: {read: x, where: "day = '${{ partition }}'"}
                    produces: {asset: daily, partitions: {days: 2025-03-03}}
                """));

        assertContains("Name it with \"produces\"", found);
        assertContains("\"group-by\" needs \"compute\"", found);
        assertContains("must implement", found);
        assertContains("SQL gets the partition as $partition", found);
    }
}
