package io.mobula.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestSelectionTest {
    @TempDir
    private Path root;

    @BeforeEach
    void writeModules() throws IOException {
        for (String file : List.of(
                "api/pom.xml",
                "api/src/test/java/a/RefTest.java",
                "lib/pom.xml",
                "lib/tune/pom.xml",
                "lib/tune/src/test/java/t/Fixture.java",
                "lib/tune/src/test/java/t/RefTest.java",
                "lib/tune/src/test/java/t/SweepIT.java",
                "lib/tune/src/test/java/t/SweepRaceTest.java")) {
            Files.createDirectories(root.resolve(file).getParent());
            Files.createFile(root.resolve(file));
        }
    }

    private List<Check> select(String... words) throws IOException {
        return TestSelection.parse(new Checkout(root), List.of(words));
    }

    @Test
    void aModuleMeansItsTestsWithoutTheSearchesForRaces() throws IOException {
        assertEquals(List.of("lib/tune t.RefTest", "lib/tune t.SweepIT"), Samples.names(select("lib/tune/")));
    }

    @Test
    void aClassFindsItsModulesAndKeepsItsMethod() throws IOException {
        List<Check> found = select("Sweep*#ends", "-Da=b c");
        assertEquals(List.of("lib/tune t.SweepIT#ends", "lib/tune t.SweepRaceTest#ends"), Samples.names(found));
        assertEquals(
                List.of("-Da=b c"), ((Check.Tests) found.getFirst()).setup().properties());
        assertEquals(List.of("api a.RefTest"), Samples.names(select("api", "RefTest")));
        assertEquals(List.of("api a.RefTest", "lib/tune t.RefTest"), Samples.names(select("RefTest")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Fixture     | no module or test class Fixture.
            api SweepIT | no module or test class SweepIT in api.
            lib         | lib has no tests of its own
            --fast      | Unknown option --fast
            -Da=b       | Name a module or a test class
            """)
    void wordsThatSelectNothingDefiniteAreRefused(String words, String reason) {
        String message =
                assertThrows(Failure.class, () -> select(words.split(" ", -1))).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
