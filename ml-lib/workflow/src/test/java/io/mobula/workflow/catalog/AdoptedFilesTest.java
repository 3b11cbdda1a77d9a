package io.mobula.workflow.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The outputs that a pod has written before a later attempt takes it over. */
class AdoptedFilesTest {
    @Test
    void onlyFilesFromBeforeThePodAreLeftOver(@TempDir Path folder) throws Exception {
        String file = Files.writeString(folder.resolve("sum"), "1").toString();
        OldFiles found = OldFiles.at(file);
        assertEquals(List.of(), found.until(Instant.EPOCH).left());
        assertEquals(List.of(file), found.until(Instant.MAX).left());
    }
}
