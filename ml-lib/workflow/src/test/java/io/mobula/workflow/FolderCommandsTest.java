package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** The actions of {@code mobula assets} change and delete exactly the files that they name. */
class FolderCommandsTest extends OneSession {
    @TempDir
    private Path folder;

    private String name;

    /** The folder begins with the files {@code top}, {@code a/old} and {@code ab/old}. */
    @BeforeEach
    void commit() throws IOException {
        name = "files-" + folder.getFileName();
        for (String file : List.of("first/top", "first/a/old", "first/ab/old", "second/new", "third/new", "single")) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.writeString(folder.resolve(file), file);
        }
        assets("commit NAME ./first --store ./store");
    }

    private String assets(String line) {
        return call(
                new AssetsCommand(),
                0,
                Stream.of(line.split(" ", -1))
                        .map(word -> word.startsWith("./")
                                ? folder.resolve(word.substring(2)).toString()
                                : word.replace("NAME", name))
                        .toList());
    }

    private String files(String branch) {
        return JsonMapper.shared()
                .readTree(assets("files NAME --json --at " + branch))
                .valueStream()
                .map(file -> file.get("path").asString())
                .sorted()
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "./second ./single, a/old ab/old new single top",
        "./second --replace, new",
        "./second --into a, a/new a/old ab/old top",
        "./single --into a --replace, a/single ab/old top",
        "--remove a, ab/old top",
        "--remove a/ --remove top, ab/old",
        "./second --into a --remove a, a/new ab/old top"
    })
    void aCommitChangesOnlyWhatItNames(String arguments, String expected) {
        assets("commit NAME " + arguments);
        assertEquals(expected, files("main"));
    }

    @ParameterizedTest
    @CsvSource({
        "commit NAME --replace, Name the files",
        "commit NAME --remove top --replace, Name the files",
        "commit NAME --remove top --into a, Name the files",
        "commit NAME --remove to, There is no 'to' to remove",
        "commit NAME --remove top/, There is no 'top/' to remove",
        "commit NAME ./second ./third, Two of the sources have a file new",
        "export NAME ./single --file top, exists already",
        "branch NAME b --delete, does not exist",
        "branch NAME b --delete --from main, exclude each other",
        "read NAME top --at abc, neither a branch nor at least 4 digits"
    })
    void aRefusedRequestChangesNothing(String line, String expected) throws IOException {
        assertRefused(expected, () -> assets(line));
        assertEquals("a/old ab/old top", files("main"));
        assertEquals("single", Files.readString(folder.resolve("single")));
    }

    @Test
    void aPruneDeletesTheFilesOfADeletedBranchOnlyAfterTheGraceAndNotInADryRun() throws IOException {
        // The other tests share the journal, and a prune keeps all contents that it names.
        Files.writeString(folder.resolve("second/new"), "only in this test");
        assets("branch NAME try");
        assets("commit NAME ./second --replace --branch try");
        assertEquals("new", files("try"));
        FolderSnapshot tried = assets.folder(name).orElseThrow().branch("try").snapshot();
        Path stored = Path.of(tried.location(tried.find("new").orElseThrow()));
        assets("branch NAME try --delete");
        var twoHoursAgo = FileTime.from(Instant.now().minus(Duration.ofHours(2)));
        try (Stream<Path> all = Files.walk(folder.resolve("store"))) {
            for (Path file : all.toList()) Files.setLastModifiedTime(file, twoHoursAgo);
        }

        assets("prune ./store");
        assertContains("Would delete", assets("prune ./store --grace 1h --dry-run"));
        assertTrue(Files.exists(stored));
        assets("prune ./store --grace 1h");

        assertFalse(Files.exists(stored));
        assets("export NAME ./copy --file a/old");
        assertEquals("first/a/old", Files.readString(folder.resolve("copy")));
    }
}
