package io.mobula.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This module has the rules for ignored files. */
class PrivateResourcesTest {
    private static final Set<String> ALL =
            Set.of("Main.class", "words.txt", "local.properties", "server.key", "data/Row.class", "data/raw/a.csv");

    private final Set<String> names = new HashSet<>(ALL);

    @TempDir
    private Path project;

    @BeforeEach
    void ignore() throws IOException {
        Files.createDirectories(project.resolve("data/raw"));
        Files.writeString(project.resolve(".gitignore"), "*.class\nlocal.properties\ndata/\nout/\n");
    }

    @Test
    void theWorkingFolderKeepsItsIgnoredFilesButNoClass() throws IOException {
        Files.writeString(project.resolve(".mobulaignore"), "!/server.key\n");
        assertEquals(Set.of("data", "local.properties"), PrivateResources.removeFrom(names, project, project));
        assertEquals(Set.of("Main.class", "words.txt", "server.key", "data/Row.class"), names);
    }

    @Test
    void theOutputOfABuildTravelsWhole() throws IOException {
        Path output = Files.createDirectory(project.resolve("out"));
        assertEquals(Set.of(), PrivateResources.removeFrom(names, output, project));
        assertEquals(ALL, names);
    }

    @Test
    void onlyAResourceThatMayHaveStayedBehindIsRefused() {
        Set<String> marks = Set.of(PrivateResources.markOf("data"));
        String message = assertThrows(
                        IllegalStateException.class,
                        () -> PrivateResources.refuseIfWithheld("data/raw/a.csv", marks::contains))
                .getMessage();
        assertTrue(message.contains("the line !/data sends it"), message);
        for (String absent : Set.of("database.xml", "data/Other.class", "", "/"))
            PrivateResources.refuseIfWithheld(absent, marks::contains);
    }
}
