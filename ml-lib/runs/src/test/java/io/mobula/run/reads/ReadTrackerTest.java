package io.mobula.run.reads;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.StepReads;
import io.mobula.run.log.Values;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reads of a step on a system that does not tell which files are opened. */
class ReadTrackerTest {
    @TempDir
    private Path folder;

    private Mobula mobula;
    private RunStorage storage;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded());
        RunStorage real = RunStorage.of(mobula);
        storage = (RunStorage) Proxy.newProxyInstance(
                RunStorage.class.getClassLoader(),
                new Class<?>[] {RunStorage.class},
                (_, method, arguments) ->
                        method.getName().equals("watchReads") ? Optional.empty() : method.invoke(real, arguments));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private StepReads attempt(Path named, Path written, String text) throws IOException {
        if (Files.exists(written)) Files.setLastModifiedTime(written, FileTime.fromMillis(0));
        var values = new Values(storage, getClass().getClassLoader());
        try (var tracker = new ReadTracker(ReadTracker.Need.ALL, values, Optional.empty())) {
            tracker.name(named.toString());
            Files.writeString(written, text);
            return tracker.soFar();
        }
    }

    private List<String> changes(StepReads reads) {
        return new ReadCheck(storage).changes(reads.reads(), ProjectDigests.NONE);
    }

    @Test
    void anOldFileWithOtherContentsMayBeAnEditedInput() throws IOException {
        Path file = folder.resolve("a.csv");
        assertEquals(List.of(), changes(attempt(file, file, "1")));
        for (Path named : List.of(file, folder)) {
            String text = named.toString();
            assertEquals(
                    List.of("the file " + file + " has changed while the step ran"),
                    changes(attempt(named, file, text)));
            assertEquals(List.of(), changes(attempt(named, file, text)));
        }
    }

    @Test
    void theOtherFilesOfAChangedFolderCount() throws IOException {
        Path input = Files.writeString(folder.resolve("a.csv"), "1");
        StepReads reads = attempt(folder, folder.resolve("sum.txt"), "1");
        assertEquals(List.of(), changes(reads));

        Files.writeString(input, "22");
        assertEquals(List.of("the file " + input + " has changed"), changes(reads));
    }
}
