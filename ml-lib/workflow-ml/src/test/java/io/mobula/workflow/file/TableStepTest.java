package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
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
    void theZoneOfTheFileChangesOnlyAStepThatMayUseIt() {
        String periods = "{asset: y, partitions: {days: 2025-03-03, zone: UTC}}";

        assertEquals(hash("UTC", "amount > 0", "y"), hash("Europe/Berlin", "amount > 0", "y"));
        assertEquals(hash("UTC", "hour(t) > 8", periods), hash("Europe/Berlin", "hour(t) > 8", periods));
        for (String sql : List.of("hour(t) > 8", "t::DATE IS NULL", "t > '2025-03-03'", "t < other"))
            assertNotEquals(hash("UTC", sql, "y"), hash("Europe/Berlin", sql, "y"), sql);
    }

    private String hash(String zone, String condition, String produces) {
        return WorkflowFile.load(write("w.yaml", """
                name: zoned
                zone: %s
                catalog: {store: store}
                steps:
                  a: {table: {read: x, where: "%s"}, produces: %s}
                """.formatted(zone, condition, produces)))
                .fingerprint()
                .hash();
    }

    @Test
    void theTextsMayUseConstantVariablesButNoValuesOfARun() {
        String file = """
                name: late
                inputs: {limit: {type: number, default: 1}}
                vars: {late: 30, given: "${{ input.limit }}"}
                catalog: {store: store}
                steps:
                  a: {table: {read: x, where: "delay > %s"}, produces: y}
                """;
        Function<String, String> hash = value -> WorkflowFile.load(write("w.yaml", file.formatted(value)))
                .fingerprint()
                .hash();

        assertEquals(hash.apply("60"), hash.apply("${{ vars.late * 2 }}"));
        for (String value : List.of("${{ input.limit }}", "${{ vars.given }}", "${{ run.id }}"))
            assertContains("must be known before the run", mistakes(write("w.yaml", file.formatted(value))));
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
