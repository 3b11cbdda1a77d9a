package io.mobula.cli.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cli.cluster.Installation;
import io.mobula.cli.cluster.JvmCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundleTest {
    @TempDir
    private Path dir;

    @Test
    void theCachesOfNodesStayValidAfterTheCopy() throws Exception {
        Installation own = installation(
                "lib/a.jar", "cached-jars/a.jar", "mobula-node.aot", "mobula-command.aot", "originals/a.jar");
        Bundle bundle = Bundle.ofJarsAndCaches(own);

        bundle.pack(dir.resolve("packed"));

        assertEquals(List.of("cached-jars/a.jar", "lib/a.jar", "mobula-node.aot"), bundle.files());
        assertEquals(
                0,
                new ProcessBuilder("tar", "-xozf", "packed")
                        .directory(dir.toFile())
                        .start()
                        .waitFor());
        assertTrue(JvmCommand.Cache.NODE
                .beside(dir.resolve("lib/a.jar").toString())
                .isPresent());
    }

    @Test
    void aChangedJarGivesANewBundleWithoutTheStaleCaches() throws IOException {
        Installation own = installation("lib/a.jar", "cached-jars/a.jar", "mobula-node.aot");
        String before = Bundle.ofJars(own).name();

        Files.writeString(Path.of(own.classPath()), "new");

        assertNotEquals(before, Bundle.ofJars(own).name());
        assertEquals(List.of("lib/a.jar"), Bundle.ofJarsAndCaches(own).files());
    }

    @Test
    void javaHasTheTargetsOfItsLinksButNoSources() throws IOException {
        Installation own = installation("java/bin/java", "java/lib/src.zip", "java/jmods/a.jmod", "etc/cacerts");
        Files.createSymbolicLink(dir.resolve("dist/java/lib/cacerts"), dir.resolve("dist/etc/cacerts"));
        Files.createSymbolicLink(dir.resolve("dist/java/lib/broken"), dir.resolve("nothing"));

        assertEquals(List.of("bin/java", "lib/cacerts"), Bundle.ofJava(own).files());
    }

    private Installation installation(String... files) throws IOException {
        for (String name : files) {
            Path file = dir.resolve("dist/" + name);
            Files.createDirectories(file.getParent());
            Files.setLastModifiedTime(Files.writeString(file, "old"), FileTime.fromMillis(1_000_000_000_123L));
        }
        return new Installation(
                dir.resolve("dist/java/bin/java"), dir.resolve("dist/lib/a.jar").toString());
    }
}
