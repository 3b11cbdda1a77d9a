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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fair shares of a storage that has room for 100 runs. */
class StorageLimitsTest {
    private static final long RUN_BYTES = 1L << 30;
    private static final long TOTAL_BYTES = 100 * RUN_BYTES + (1 << 20);
    private static final ProjectName SALES = new ProjectName("sales");

    private final Map<ProjectName, Set<SavedValue.File>> actorFiles = new HashMap<>();
    private final SpillReports spills = new SpillReports();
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

    private StorageUse use() {
        return new StorageUse(replica.store(), actorFiles, spills.byProject(0));
    }

    private StorageLimits limits(long freeBytes) {
        return new StorageLimits(replica.store(), new StorageSpace(false, freeBytes), this::use);
    }

    private Optional<String> refusal(Transaction change) {
        return limits(TOTAL_BYTES - RUN_BYTES - use().total()).refusal(change);
    }

    private void setQuota(String project, long bytes) throws IOException {
        replica.amend(new Transaction()
                .setHeader(Projects.PREFIX + project, ("weight=1\nstorage=" + bytes).getBytes(StandardCharsets.UTF_8)));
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
        setQuota("small", RUN_BYTES / 2);
        setQuota("large", RUN_BYTES * 3 / 2);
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
        assertTrue(limits(TOTAL_BYTES).refusal(SALES, 90 * RUN_BYTES, false).isEmpty());
        assertTrue(limits(TOTAL_BYTES).refusal(SALES, 91 * RUN_BYTES, false).isPresent());
    }

    @Test
    void actorsAndObjectsOnDiskUseUpTheShare() throws IOException {
        create("sales", 1);
        actorFiles.put(SALES, Set.of(new SavedValue.File("model", 50 * RUN_BYTES)));
        spills.set("executor", SALES, 20 * RUN_BYTES, 0);

        assertEquals(10, fill("sales"));
        String reason = refusal(newRun("sales")).orElseThrow();
        assertTrue(reason.contains("%,d for deployments".formatted(50 * RUN_BYTES)), reason);
        assertTrue(reason.contains("%,d for objects on disk".formatted(20 * RUN_BYTES)), reason);
    }

    @Test
    void aFileOfARunAndAnActorCountsOnce() throws IOException {
        setQuota("sales", RUN_BYTES * 3 / 2);
        Transaction run = newRun("sales");
        actorFiles.put(SALES, Set.copyOf(((Transaction.Keep) run.parts().getFirst()).files()));

        assertTrue(write(run));
        assertEquals(replica.store().storedBytes(SALES), use().of(SALES));
    }

    @Test
    void onlyAValueThatAnActorKeepsAlreadyNeedsNoRoom() throws IOException {
        setQuota("sales", RUN_BYTES * 3 / 2);
        actorFiles.put(SALES, Set.of(new SavedValue.File("old", RUN_BYTES)));

        Map.of("", true, "old", false, "new", true)
                .forEach((hash, isRefused) -> assertEquals(
                        isRefused,
                        limits(TOTAL_BYTES)
                                .refusal(SALES, List.of(new SavedValue.File(hash, RUN_BYTES)), true)
                                .isPresent(),
                        hash));
    }

    @Test
    void theReportOfASilentExecutorExpires() {
        spills.set("silent", SALES, 1, 0);
        spills.set("repeats", SALES, 7, 0);
        spills.set("repeats", SALES, 2, TimeUnit.SECONDS.toNanos(20));

        assertEquals(Map.of(SALES, 3L), spills.byProject(TimeUnit.SECONDS.toNanos(25)));
        assertEquals(Map.of(SALES, 2L), spills.byProject(TimeUnit.SECONDS.toNanos(35)));
    }

    @Test
    void theOnlyProjectHasNoShareToExceed() throws IOException {
        create("default", 2);

        assertEquals(100, fill("default"));
    }
}
