package io.mobula.build;

import static io.mobula.build.Outside.CHECKOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All files that state Mobula's version agree with the root POM. */
class VersionTest {
    private static final String PYTHON = "ml-lib/python/src/main/python/mobula/__init__.py";
    private static final List<String> FILES = List.of(
            "pom.xml",
            "build/bom/pom.xml",
            PYTHON,
            "cluster-config/deploy/Dockerfile",
            "cluster-config/deploy/helm/Chart.yaml",
            "cluster-config/deploy/kubernetes.yaml",
            "examples/applications/gradle/build.gradle.kts",
            "examples/applications/kotlin/pom.xml",
            "docs/deploy.md",
            "docs/maven.md");

    @Test
    void eachCopyAgreesWithThePom() throws IOException {
        Version version = Version.of(CHECKOUT);
        assertEquals(List.of(), version.disagreeing(CHECKOUT), "Run: bin/tool version " + version.name());
    }

    @Test
    void aNewVersionReplacesEachCopyAndNothingElse(@TempDir Path folder) throws IOException {
        var copy = new Checkout(folder);
        for (String file : FILES) Folders.copy(CHECKOUT.resolve(file), copy.resolve(file));
        Version before = Version.of(copy);

        Version.set(copy, List.of("77.8.9"));
        assertEquals(new Version("77.8.9"), Version.of(copy));
        assertEquals(FILES.size(), before.disagreeing(copy).size());

        Version.set(copy, List.of("77.9.0-SNAPSHOT"));
        assertTrue(Files.readString(copy.resolve(PYTHON)).contains("__version__ = \"77.9.0.dev0\"\n"));

        Version.set(copy, List.of(before.name()));
        for (String file : FILES)
            assertEquals(Files.readString(CHECKOUT.resolve(file)), Files.readString(copy.resolve(file)), file);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.2", "v1.2.0", "1.2.0.dev0", "1.2.0-rc1"})
    void otherFormsOfVersionsAreRefused(String name) {
        assertThrows(Failure.class, () -> new Version(name));
    }
}
