package io.mobula.controlapi.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.Transaction;
import io.mobula.journal.FolderJournal;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.files.S3Access;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupRecordsTest {
    private static final Instant TIME = Instant.parse("2026-03-01T02:30:00Z");

    // Release f9ca2fbd wrote these two.
    private static final String LAST = """
            {"file":"b.zip","time":"2026-03-01T02:30:00Z","sizeBytes":4096}""";
    private static final String SCHEDULE = """
            {"plan":{"location":{"folder":"s3://backups/shop","s3":{"region":"eu-west-1","endpoint":"https://s3.example",\
            "keyIdSecret":"id","keySecret":"key"}},"project":"sales","cron":"30 2 * * *","zone":"Europe/Berlin","keep":7},\
            "due":"2026-03-01T02:30:00Z","failure":"no space"}""";

    @ParameterizedTest
    @ValueSource(strings = {"", "\"later\":[1],"})
    void theFieldsKeepTheirNamesAndOthersAreSkipped(String later, @TempDir Path folder) {
        try (var journal = FolderJournal.open(folder)) {
            journal.write(new Transaction()
                            .setHeader(
                                    "~/backup/last",
                                    LAST.replace("{", "{" + later).getBytes(UTF_8))
                            .setHeader(
                                    "~/backup/schedule",
                                    SCHEDULE.replace("{", "{" + later).getBytes(UTF_8)))
                    .join();
            var records = new BackupRecords(RecordJournal.ofPrivate(journal));
            assertEquals(Optional.of(new BackupRecords.Last("b.zip", TIME, 4096)), records.last());

            var access = new S3Access("eu-west-1", "https://s3.example", "id", "key");
            var plan = new BackupRecords.Plan(
                    new BackupFolder("s3://backups/shop", Optional.of(access)),
                    "sales",
                    "30 2 * * *",
                    ZoneId.of("Europe/Berlin"),
                    7);
            assertEquals(
                    new BackupRecords.Schedule(plan, TIME, Optional.of("no space")),
                    records.schedule().orElseThrow().schedule());
        }
    }
}
