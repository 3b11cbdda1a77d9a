package io.mobula.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Projects;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fair shares of a storage that has room for 100 runs. */
class StorageLimitsTest {
    private static final long RUN_BYTES = 1L << 30;
    private static final long TOTAL_BYTES = 100 * RUN_BYTES + (1 << 20);

    private final ArrayDeque<String> stored = new ArrayDeque<>();

    private JournalReplica replica;
    private int files;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        replica = JournalReplica.open(folder, Optional.empty());
    }

    @AfterEach
    void close() throws IOException {
        replica.close();
    }

    private void create(String project, int weight) throws IOException {
        replica.amend(new Transaction()
                .setHeader(Projects.PREFIX + project, ("weight=" + weight).getBytes(StandardCharsets.UTF_8)));
    }

    private Transaction result(String run) {
        return new Transaction().keep(run, List.of(new SavedValue.File("%064x".formatted(++files), RUN_BYTES)));
    }

    private Transaction newRun(String project) {
        String run = ProjectJournal.prefix(new ProjectName(project)) + "run/" + files;
        return result(run).expect(run, Journal.ABSENT);
    }

    private Optional<String> refusal(Transaction change) {
        return new StorageLimits(
                        replica.store(),
                        new StorageSpace(
                                false, TOTAL_BYTES - RUN_BYTES - replica.store().storedBytes()))
                .refusal(change);
    }

    private boolean write(Transaction change) throws IOException {
        if (refusal(change).isPresent()) return false;
        replica.amend(change);
        stored.add(change.parts().getFirst().stream());
        return true;
    }

    /** Starts runs until one is refused or the storage is full, and returns their number. */
    private int fill(String project) throws IOException {
        int started = 0;
        while (stored.size() < 100 && write(newRun(project))) started++;
        return started;
    }

    @Test
    void deletingIsAdvisedOnlyIfItCanMakeEnoughRoom() throws IOException {
        for (var quota :
                Map.of("small", RUN_BYTES / 2, "large", RUN_BYTES * 3 / 2).entrySet())
            replica.amend(new Transaction()
                    .setHeader(
                            Projects.PREFIX + quota.getKey(),
                            ("weight=1\nstorage=" + quota.getValue()).getBytes(StandardCharsets.UTF_8)));
        assertTrue(refusal(newRun("small")).orElseThrow().contains("more than its whole quota"));
        assertEquals(1, fill("large"));
        assertTrue(refusal(newRun("large")).orElseThrow().contains("Delete runs"));
    }

    @Test
    void aProjectBeyondItsShareLeavesTheLastFifthToTheOthers() throws IOException {
        create("sales", 1);
        assertEquals(80, fill("sales"));
        assertTrue(refusal(newRun("sales")).orElseThrow().contains("mobula project set sales --weight"));
        assertEquals(20, fill("default"));
    }

    @Test
    void itsOtherChangesMayUseHalfOfThatFifthAndItCanAlwaysStopWork() throws IOException {
        create("sales", 1);
        fill("sales");
        for (int i = 0; i < 10; i++) assertTrue(write(result(stored.getFirst())));
        assertFalse(write(result(stored.getFirst())));
        assertEquals(
                Optional.empty(),
                refusal(result(stored.getFirst()).expect(stored.getFirst(), 1)),
                "a change of a started run");
        assertTrue(write(new Transaction().setHeader("~sales:duty/paused", new byte[100])));
        assertTrue(write(new Transaction().delete(stored.getFirst())));
    }

    @Test
    void busyProjectsReachTheRatioOfTheirWeightsAsOldRunsExpire() throws IOException {
        create("sales", 3);
        fill("default");
        for (int expired = 0; expired < 200; expired++) {
            replica.amend(new Transaction().delete(stored.removeFirst()));
            fill("default");
            fill("sales");
        }
        assertEquals(25, replica.store().storedBytes(ProjectName.DEFAULT) / RUN_BYTES);
        assertEquals(75, replica.store().storedBytes(new ProjectName("sales")) / RUN_BYTES);
    }

    @Test
    void aFileThatWouldLeaveLessThanATenthIsRefusedInAdvance() throws IOException {
        create("sales", 1);
        var limits = new StorageLimits(replica.store(), new StorageSpace(false, TOTAL_BYTES));
        var sales = new ProjectName("sales");
        assertTrue(
                limits.refusal(sales, new SavedValue.File("a", 90 * RUN_BYTES)).isEmpty());
        assertTrue(
                limits.refusal(sales, new SavedValue.File("a", 91 * RUN_BYTES)).isPresent());
    }

    @Test
    void theOnlyProjectHasNoShareToExceed() throws IOException {
        create("default", 2);

        assertEquals(100, fill("default"));
    }
}
