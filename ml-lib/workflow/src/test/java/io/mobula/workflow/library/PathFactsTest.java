package io.mobula.workflow.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.StoredFingerprint.Fact;
import io.mobula.run.log.ValueText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PathFactsTest {

    private static Fact fact(Path path, String text) {
        return new Fact("", "the path " + ValueText.hash(path.toString()), true, text);
    }

    @Test
    void comparesTheTextsThatTheReleaseHasStored(@TempDir Path top) throws IOException {
        Path file = Files.writeString(top.resolve("one.txt"), "1");
        Path folder = Files.createDirectory(top.resolve("data"));
        Path log = Files.writeString(top.resolve("log"), "new");
        Files.writeString(folder.resolve("b.csv"), "1");
        Files.writeString(folder.resolve("report.txt"), "new");
        var facts = WorkFacts.savedPaths(new StoredFingerprint(List.of(
                        fact(file, "#e0bc614e4fd035a488619799853b0751"),
                        fact(folder, "#3990b255748db72e3befe48fc6e92351 1000 .csv"),
                        fact(log, "no input"))))
                .orElseThrow();
        List<Path> paths = List.of(file, folder, log);
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            RunStorage storage = RunStorage.of(mobula);
            assertEquals(List.of(), facts.changes(paths, storage::hashFile));
            assertEquals(List.of(ValueText.hash(log.toString())), facts.outputs(paths, 2_000));

            Files.writeString(file, "2");
            Files.writeString(folder.resolve("b.csv"), "2");

            String ofFile = "the file " + file + " has changed";
            assertEquals(
                    List.of(ofFile, "the folder " + folder + " has changed"), facts.changes(paths, storage::hashFile));
            assertTrue(facts.outputs(paths, Long.MAX_VALUE).contains(ValueText.hash(folder.toString())));
        }
    }
}
