package io.mobula.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupFormatTest {
    private static final String CONTENTS = "06b0ac4c4ec150ed4df2fbc5c6979da4905bca3fe56e22be684fd082b44a79e3";

    /** Release {@code f9ca2fbd} wrote these fields, without the one of a later release. */
    @ParameterizedTest
    @ValueSource(strings = {"", "\"later\": {\"a\": [1]},"})
    void theManifestKeepsItsFieldsAndSkipsOthers(String later, @TempDir Path folder) throws IOException {
        String stored = """
                {%s "cluster": "00000000-0000-0001-0000-000000000002", "time": "2026-03-01T02:30:00Z",
                 "release": "f9ca2fbd", "protocol": 5,
                 "tokenCheck": "cdf019d28ce268989be5a9ef21cba9b1b7aa3a164d8ed667aa554f1945391850",
                 "contents": "%s", "values": 3, "lostValues": 1}
                """.formatted(later, CONTENTS);
        Path file = folder.resolve("backup.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("control"));
            zip.write(7);
            zip.putNextEntry(new ZipEntry("manifest.json"));
            zip.write(stored.getBytes(UTF_8));
        }
        var expected = new BackupManifest(
                new UUID(1, 2),
                Instant.parse("2026-03-01T02:30:00Z"),
                "f9ca2fbd",
                5,
                BackupManifest.checkOf("token"),
                CONTENTS,
                3,
                1);
        try (var archive = BackupArchive.open(file)) {
            assertEquals(expected, archive.manifest());
        }
    }
}
