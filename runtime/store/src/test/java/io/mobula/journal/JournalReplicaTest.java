package io.mobula.journal;

import static io.mobula.journal.JournalContract.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalReplicaTest {
    private static final UUID CLIENT = new UUID(1, 2);

    @TempDir
    Path temp;

    private JournalReplica open(Optional<Path> snapshot) throws IOException {
        return JournalReplica.open(Files.createTempDirectory(temp, "work"), snapshot, new SpaceRule(30, 0));
    }

    private static WriteBatch batch(UUID client, long sequence, long known, Transaction transaction) {
        return new WriteBatch(client, sequence, known, List.of(Optional.of(transaction)));
    }

    private static WriteBatch append(long sequence) {
        return batch(CLIENT, sequence, 0, new Transaction().append("a", bytes("" + sequence)));
    }

    @Test
    void theFormatOfAnEntryStaysTheSame() {
        var all = new Transaction()
                .expect("a", 5)
                .setHeader("a", bytes("h"))
                .append("a", bytes("r"))
                .keep("a", List.of(new SavedValue.File("f", 7)))
                .delete("b");
        String golden = "02" + "00000000000000010000000000000002" + "0000000000000003" + "0000000000000004"
                + "00000005" + "010000000161" + "020000000000000005" + "030000000168" + "040000000172"
                + "050000000100000001660000000000000007" + "010000000162" + "06" + "ffffffff";

        byte[] bytes = new WriteBatch(CLIENT, 3, 4, List.of(Optional.of(all), Optional.empty())).encode();

        assertEquals(golden, HexFormat.of().formatHex(bytes));
        assertArrayEquals(bytes, WriteBatch.decode(bytes).encode());
    }

    @Test
    void aSnapshotKeepsItsRecordsAndAnswersWhateverHappensLater() throws IOException {
        Path snapshot = Files.createDirectory(temp.resolve("snapshot"));
        byte[] answer;
        try (var replica = open(Optional.empty())) {
            replica.apply(append(0).encode());
            replica.apply(append(1).encode());
            answer = replica.apply(append(2).encode());
            replica.snapshot(snapshot);
            replica.apply(batch(CLIENT, 3, 0, new Transaction().delete("a")).encode());
            assertTrue(replica.reclaim());
        }
        for (int start = 0; start < 2; start++) {
            try (var replica = open(Optional.of(snapshot))) {
                assertArrayEquals(answer, replica.apply(append(2).encode()));
                assertArrayEquals(
                        answer, replica.apply(append(2).onlyDeletions().encode()));
                replica.apply(append(1).encode());
                replica.apply(append(3).encode());
                assertEquals(
                        JournalContract.numbers(4),
                        replica.store().read("a", 0).stream()
                                .map(JournalContract::text)
                                .toList());
            }
        }
    }

    @Test
    void aForgottenClientIsNotAppliedTwice() {
        var table = new ClientTable();
        byte[] committed = {BatchResult.COMMITTED};
        table.remember(append(1), new BatchResult(0, committed));
        for (int i = 1; i <= ClientTable.MOST_CLIENTS; i++)
            table.remember(batch(new UUID(0, i), 1, i, new Transaction()), new BatchResult(i, committed));

        assertEquals(
                BatchResult.UNKNOWN,
                table.earlierResult(append(1)).orElseThrow().outcomes()[0]);
        assertEquals(Optional.empty(), table.earlierResult(batch(CLIENT, 2, 1, new Transaction())));
    }

    @Test
    void theClientsOfASnapshotKeepTheFormatOfTheLastRelease() throws IOException {
        byte[] stored = HexFormat.of()
                .parseHex("ffffffffffffffff" + "00000000000000010000000000000002" + "0000000000000003"
                        + "0000000000000004" + "000000020102" + "84007847");
        Files.write(temp.resolve("clients"), stored);

        ClientTable table = ClientTable.load(temp);
        BatchResult result = table.earlierResult(append(3)).orElseThrow();
        assertEquals(4, result.before());
        assertArrayEquals(new byte[] {BatchResult.COMMITTED, BatchResult.OTHER_VERSION}, result.outcomes());

        Path next = Files.createDirectory(temp.resolve("next"));
        table.save(next);
        assertArrayEquals(stored, Files.readAllBytes(next.resolve("clients")));
    }
}
