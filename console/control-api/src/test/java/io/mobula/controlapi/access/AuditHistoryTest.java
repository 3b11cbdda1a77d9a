package io.mobula.controlapi.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.cli.watch.WatchSource.Event;
import io.mobula.journal.FolderJournal;
import io.mobula.run.record.RecordJournal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuditHistoryTest {
    @Test
    void commandsAndRequestsAreMergedByTime(@TempDir Path folder) throws InterruptedException {
        try (Mobula session = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            var requests = new AuditLog(() -> RecordJournal.of(RunStorage.of(session)));
            AuditEntry request = entry(2, "ci", "stopJob", Optional.of("job-1"), "127.0.0.1");
            requests.append(request);
            List<Event> events = List.of(
                    new Event(1, "INFO", "node-1", "command line", "ada ran changeControl add [a, b], remove []"),
                    new Event(3, "INFO", "node-1", "command line", "ada ran rekeySecrets"),
                    new Event(4, "INFO", "node-1", "actor-1", "Counter ran out"));

            assertEquals(
                    List.of(
                            entry(3, "cluster", "rekeySecrets", Optional.empty(), "command of ada"),
                            request,
                            entry(
                                    1,
                                    "cluster",
                                    "changeControl",
                                    Optional.of("add [a, b], remove []"),
                                    "command of ada")),
                    new AuditHistory(requests, () -> events).read());
        }
    }

    private static AuditEntry entry(long millis, String user, String operation, Optional<String> subject, String from) {
        return new AuditEntry(Instant.ofEpochMilli(millis), user, operation, subject, Optional.of(from), 200);
    }

    /** Release {@code f9ca2fbd} wrote these fields, without the one of a later release. */
    @ParameterizedTest
    @ValueSource(strings = {"", "\"later\":{\"a\":[1]},"})
    void anEntryKeepsItsFieldsAndSkipsOthers(String later, @TempDir Path folder) throws InterruptedException {
        String stored = """
                {%s"time":"2026-03-01T02:30:00Z","user":"ada","operation":"stopJob","subject":"job-1",\
                "from":"192.0.2.1","status":200,"project":"sales"}""".formatted(later);
        var entry = new AuditEntry(
                Instant.parse("2026-03-01T02:30:00Z"),
                "ada",
                "stopJob",
                Optional.of("job-1"),
                Optional.of("192.0.2.1"),
                200,
                Optional.of("sales"));
        try (var journal = FolderJournal.open(folder)) {
            journal.write(new Transaction().append("access/audit/000000000000", stored.getBytes(UTF_8)))
                    .join();
            assertEquals(List.of(entry), new AuditLog(() -> RecordJournal.ofPrivate(journal)).read());
        }
    }
}
