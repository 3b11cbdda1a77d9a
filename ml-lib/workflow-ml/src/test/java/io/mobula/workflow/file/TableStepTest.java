package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class TableStepTest extends FileTests {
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
