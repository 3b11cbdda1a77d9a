package io.mobula.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Selects among the tests of this clone. */
class CatalogTest {
    private static Catalog catalog;

    @BeforeAll
    static void read() throws IOException {
        catalog = new Catalog(Outside.CHECKOUT, List.of());
    }

    private static Changes changeOf(String file) {
        return new Changes(Outside.CHECKOUT, List.of(file));
    }

    @Test
    void everyClassIsInEveryRunOrInASlowPart() throws IOException {
        var missing = new HashSet<>(TestClass.in(Outside.CHECKOUT, Outside.CHECKOUT.modules()));
        assertTrue(missing.size() > 500);
        for (Check check : Catalog.join(catalog.usual(), catalog.parts(EnumSet.allOf(Part.class))))
            if (check instanceof Check.Tests tests) missing.remove(tests.test());
        assertEquals(List.of(), missing.stream().map(TestClass::title).toList());
    }

    @Test
    void ciTestsThePackageWithTheOldestAndTheNewestPythonInsteadOfTheMachines() throws IOException {
        assertEquals(
                List.of("pytest of the site", "pytest with Python 3.10", "pytest with Python 3.15"),
                Samples.names(catalog.fixed(changeOf("README.md"))).stream()
                        .filter(name -> name.startsWith("pytest"))
                        .sorted()
                        .toList());
        assertTrue(Files.readString(Outside.CHECKOUT.resolve("pyproject.toml"))
                .contains("requires-python = \">=" + PythonTests.OF_CI.getFirst() + "\""));
    }

    @Test
    void aClassInheritsTheSlowTestsOfItsContract() throws IOException {
        assertTrue(Samples.names(catalog.parts(Set.of(Part.RUNTIME)))
                .contains("runtime/tests cluster.RecoveryClusterIT (slow)"));
    }

    /** In djl, only an annotation names the property. */
    @Test
    void theModulesWithModelsAreAllThatNeedNativeLibraries() throws IOException {
        List<String> modules = catalog.javaModels(List.of()).stream()
                .map(Check::module)
                .distinct()
                .toList();
        assertEquals(List.of("ml-lib/djl", "ml-lib/onnx", "ml-lib/xgboost"), modules.subList(0, 3));
        assertTrue(modules.contains("examples/models/embeddings"));
    }

    @Test
    void aChangeInALibraryChecksItAndItsUsersButNothingBelowIt() throws IOException {
        Changes change = changeOf("ml-lib/tune/src/main/java/io/mobula/tune/Trial.java");
        List<String> nearest = Samples.names(catalog.nearest(change));
        for (String name : List.of(
                "ml-lib/tune tune.SweepTest",
                "Error Prone for changed files",
                "format of changed files",
                "build/signatures compatibility.PublicApiTest")) assertTrue(nearest.contains(name), name);
        Set<String> affected =
                catalog.affected(change).stream().map(Check::module).collect(Collectors.toSet());
        assertTrue(
                affected.containsAll(List.of("ml-lib/python", "console/control-api", "examples")), affected::toString);
        assertFalse(affected.contains("runtime/core") || affected.contains("ml-lib/workflow"), affected::toString);
    }

    @Test
    void aChangedPageBuildsTheSiteAndRunsTheTestsThatReadIt() throws IOException {
        List<String> names = Samples.names(catalog.nearest(changeOf("docs/errors.md")));
        assertTrue(names.contains("site"), names::toString);
        assertTrue(names.stream().anyMatch(name -> name.endsWith("ErrorsPageTest")), names::toString);
        assertFalse(names.contains("pytest"));
    }
}
