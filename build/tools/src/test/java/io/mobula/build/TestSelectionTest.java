package io.mobula.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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

    private TestSelection select(String... words) throws IOException {
        return TestSelection.parse(new Checkout(root), List.of(words));
    }

    @Test
    void aModuleMeansItsTestsWithoutTheSearchesForRaces() throws IOException {
        assertEquals(new TestSelection("lib/tune", List.of("t/RefTest", "t/SweepIT"), List.of()), select("lib/tune/"));
    }

    @Test
    void aClassFindsItsModuleAndKeepsItsMethod() throws IOException {
        assertEquals(
                new TestSelection("lib/tune", List.of("t/SweepIT#ends", "t/SweepRaceTest#ends"), List.of("-Da=b c")),
                select("Sweep*#ends", "-Da=b c"));
        assertEquals(List.of("a/RefTest"), select("api", "RefTest").tests());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RefTest     | several modules. Name one of them first: api, lib/tune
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

    /** In djl, only an annotation names the property. */
    @Test
    void theModulesWithModelsAreAllThatNeedNativeLibraries() throws IOException {
        List<String> modules = JavaModelTests.modules(Outside.CHECKOUT, List.of());
        assertEquals(List.of("ml-lib/djl", "ml-lib/onnx", "ml-lib/xgboost"), modules.subList(0, 3));
        assertTrue(modules.contains("examples/models/embeddings"));
    }

    @Test
    void aRunOfSkippedTestsAloneHasRunNothing() throws IOException {
        Files.writeString(root.resolve("TEST-a.xml"), "<testsuite><testcase><skipped/></testcase></testsuite>");
        assertFalse(ModuleTests.hasRunAny(root));
        Files.writeString(root.resolve("TEST-b.xml"), "<testsuite><testcase/></testsuite>");
        assertTrue(ModuleTests.hasRunAny(root));
    }
}
