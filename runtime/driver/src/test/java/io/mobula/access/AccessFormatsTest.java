package io.mobula.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Projects;
import io.mobula.api.spi.Transaction;
import io.mobula.credential.Grants;
import io.mobula.credential.Role;
import io.mobula.journal.FolderJournal;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads what release {@code f9ca2fbd} wrote, also with a field of a later release. */
class AccessFormatsTest {
    private static final ProjectName SALES = new ProjectName("sales");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"", "\"later\":{\"a\":[1]},"})
    void aTokenKeepsItsFieldsAndSkipsOthers(String later) {
        String hash = "ab".repeat(32);
        String stored = """
                {%s"name":"ada","role":"sales=runner","createdAt":"2026-03-01T02:30:00Z","createdBy":"bob",\
                "sha256":"%s","expiresAt":"2026-03-02T02:30:00Z"}""".formatted(later, hash);
        var token = new NamedToken(
                "ada",
                Grants.in(SALES, Role.RUNNER),
                Optional.of(Instant.parse("2026-03-02T02:30:00Z")),
                Instant.parse("2026-03-01T02:30:00Z"),
                "bob",
                hash);
        try (var journal = journalWith("access/limited-tokens/ada", stored)) {
            assertEquals(List.of(token), NamedToken.readAll(journal));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "later=1"})
    void aProjectKeepsItsFieldsAndSkipsOthers(String later) {
        String stored = """
                #Wed Dec 30 02:57:54 UTC 2026
                cpus=2.5
                description=Shop\\: north
                gpus=1
                storage=4096
                weight=3
                """;
        var quota =
                new Project.Quota(Optional.of(new BigDecimal("2.5")), Optional.of(BigDecimal.ONE), Optional.of(4096L));
        try (var journal = journalWith("~/project/sales", stored + later)) {
            assertEquals(new Project(SALES, "Shop: north", 3, quota), new Projects(journal).get(SALES));
        }
    }

    private FolderJournal journalWith(String stream, String header) {
        FolderJournal journal = FolderJournal.open(folder);
        journal.write(new Transaction().setHeader(stream, header.getBytes(UTF_8)))
                .join();
        return journal;
    }
}
