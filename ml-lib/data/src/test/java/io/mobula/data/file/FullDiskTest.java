package io.mobula.data.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.data.TableException;
import io.mobula.data.csv.CsvFormat;
import io.mobula.data.json.JsonFormat;
import io.mobula.data.plan.Limits;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Writes through a link to the device on which Linux reports a full disk. */
@EnabledOnOs(OS.LINUX)
class FullDiskTest {
    @Test
    void textFormatsReportAFullDisk(@TempDir Path folder) throws IOException {
        for (FileFormat format : List.of(new CsvFormat(), new JsonFormat(), new Gzipped(new CsvFormat()))) {
            Path file = Files.createSymbolicLink(folder.resolve("part" + format.extension()), Path.of("/dev/full"));
            try (Session session = Session.open(Limits.DEFAULT.memoryBytes())) {
                var rows = new Relation("SELECT 1 AS n", session.describe("SELECT 1 AS n"));

                TableException failure = assertThrows(TableException.class, () -> format.write(session, rows, file));

                assertEquals(TableException.Code.TABLE_WRITE_FAILED, failure.code(), failure.getMessage());
                assertTrue(failure.detail().contains(file.toString()), failure.getMessage());
            }
        }
    }
}
