package io.mobula.architecture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The product knows one release. Only the migration knows the earlier ones (ADR 40, ADR 97). */
class OneReleaseArchitectureTest {
    private static final Pattern MENTION = Pattern.compile(
            "(?i)\\b(earlier|early|older|old|previous|former|first|last)[\\s*/#]+(releases?\\b|versions? of Mobula)"
                    + "|\\b(4427cfea|f9ca2fbd|bab90e384|cddf164f1)|\\breleases? (\\{@code |`)?(0\\.[1-5]\\.0|[0-9a-f]{8})");

    private static final List<String> MIGRATION =
            List.of("runtime/migration/", "ml-lib/python/src/main/python/mobula/_migration/");

    /** These files have a branch for old data that cannot move. Add none. */
    private static final List<String> EXCEPTIONS = List.of(
            // Settings are read without the API, through which the migration is found.
            "config/RetiredSettings.java",
            "config/UserHome.java",
            // A stored control log must replay to the same state.
            "core/control/ControlEntry.java",
            "core/control/Replica.java",
            // The stored sends of keys need the user's classes.
            "session/keys/Failures.java",
            "session/keys/OutboxCall.java",
            // Stored code names its jars.
            "code/Engine.java",
            // Stored assets, steps and sweeps are compared with the program's code by the hashes that they have.
            "run/asset/ProducerFacts.java",
            "run/exec/CapturedFiles.java",
            "run/exec/ForeignCode.java",
            "workflow/library/WorkFacts.java",
            // Stored Python work keeps its archive and its states, and the hashes of its steps.
            "python/project/IgnoredList.java",
            "_flow/changed_globals.py",
            "_remote/state.py",
            "_worker/ignored.py",
            "_worker/script.py");

    /** The processes that tell their version, and the checks of ADR 40. */
    private static final Set<String> VERSION_READERS = Set.of(
            "BackupArchive.java",
            "ControlPlane.java",
            "Dialer.java",
            "HandshakeAcceptor.java",
            "LiveBackup.java",
            "NodeOperations.java",
            "ProtocolMark.java");

    private static final Map<String, String> SOURCES = new TreeMap<>();

    @BeforeAll
    static void readSources() throws IOException {
        Path root = Path.of("../..").toRealPath();
        var folders = new ArrayList<>(List.of(root.resolve("bin"), root.resolve("console/dashboard/src")));
        for (String top : List.of("api", "cluster-config", "runtime", "console", "ml-lib"))
            try (Stream<Path> found = Files.find(root.resolve(top), 3, (path, _) -> path.endsWith("src/main"))) {
                found.forEach(folders::add);
            }
        for (Path folder : folders)
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(Files::isRegularFile).toList())
                    if (!file.toString().endsWith(".pyc"))
                        SOURCES.put(root.relativize(file).toString(), Files.readString(file, ISO_8859_1));
            }
        assertTrue(SOURCES.size() > 2_000, "Only " + SOURCES.size() + " files were found");
    }

    @Test
    void onlyTheMigrationMentionsAnEarlierRelease() {
        assertEquals(
                List.of(),
                filesWith(MENTION.asPredicate())
                        .filter(file -> MIGRATION.stream().noneMatch(file::startsWith))
                        .filter(file -> EXCEPTIONS.stream().noneMatch(file::endsWith))
                        .toList(),
                "Delete code for old programs, move a reader of old data into runtime/migration, or state today's rule");
    }

    @Test
    void onlyTheChecksAskForTheProtocolVersion() {
        assertEquals(
                List.of(),
                filesWith(text -> text.contains("ThisRelease.protocol"))
                        .filter(file -> !VERSION_READERS.contains(
                                Path.of(file).getFileName().toString()))
                        .toList());
    }

    @Test
    void thePatternFindsTheUsualWords() {
        for (String text :
                List.of("Earlier releases wrote", "an older\n * release", "release 0.5.0", "{@code bab90e384}"))
            assertTrue(MENTION.matcher(text).find(), text);
        assertFalse(MENTION.matcher("releases the earlier version of a class").find());
    }

    private static Stream<String> filesWith(Predicate<String> text) {
        return SOURCES.keySet().stream().filter(file -> text.test(SOURCES.get(file)));
    }
}
