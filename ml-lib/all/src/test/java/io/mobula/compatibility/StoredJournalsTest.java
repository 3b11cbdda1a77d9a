package io.mobula.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Journal;
import io.mobula.journal.FolderJournal;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A reader would hide a record that the migration has missed, because it also converts the records within saved values. */
class StoredJournalsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"0.1.0-runs", "0.1.0-sweep", "4427cfea-progress", "f9ca2fbd-shop", "bab90e384-bank", "0.5.0-lab"
            })
    void theMigrationLeavesNoOldRecord(String archive, @TempDir Path dir) throws IOException {
        StoredData.unpack(archive + ".zip", dir);
        List<Path> journals;
        try (Stream<Path> files = Files.walk(dir)) {
            journals = files.filter(file -> file.endsWith("head"))
                    .map(Path::getParent)
                    .toList();
        }
        assertFalse(journals.isEmpty());
        for (Path folder : journals) {
            assertEquals(List.of(), streamsWithOldRecords(folder));
            assertTrue(Files.isDirectory(folder.resolveSibling(folder.getFileName() + ".before-migration")));
        }
    }

    private static List<String> streamsWithOldRecords(Path folder) {
        var names = new ArrayList<String>();
        try (var journal = FolderJournal.open(folder)) {
            for (Streams kind : Streams.values())
                for (Journal.Stream stream : journal.listAll(kind.of()))
                    if (Stream.concat(Stream.of(stream.header()), journal.read(stream.name(), 0).stream())
                            .anyMatch(bytes -> bytes.length > 1 && !RecordCodec.isCurrent(bytes)))
                        names.add(stream.name());
        }
        return names;
    }
}
