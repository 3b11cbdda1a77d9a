package io.mobula.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.run.host.Threads;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunLeaseTest {
    private static final SavedName NAME = SavedName.of("test", "a");

    @TempDir
    private Path folder;

    private Mobula mobula;
    private AttachedRuns runs;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        runs = new AttachedRuns(mobula, RunStorage.of(mobula));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    @Test
    void oneOfManyClaimsAtOnceSucceeds() {
        var claims = IntStream.range(0, 8)
                .mapToObj(_ -> CompletableFuture.supplyAsync(() -> runs.claim(NAME), Threads::start))
                .toList();
        assertEquals(
                1, claims.stream().filter(claim -> claim.join().isPresent()).count());
    }

    @Test
    void aHolderThatWasTakenForDeadChangesNothing() {
        RunLease old = runs.claim(NAME).orElseThrow();
        var pause = new Transaction();
        AttachedRuns.release(pause, runs.find(NAME).orElseThrow().summary(), RunSummary.State.PAUSED, "");
        runs.store().journal().commit(pause);
        RunLease next = runs.claim(NAME).orElseThrow();
        assertFalse(old.write(new Transaction()));
        old.release(RunSummary.State.FAILED, "late");
        assertTrue(next.write(new Transaction()));
        assertEquals(
                RunSummary.State.RUNNING,
                runs.find(NAME).orElseThrow().summary().state());
    }

    @Test
    void anEntryMayBeLargerThanATransaction() {
        RunLease lease = runs.claim(NAME).orElseThrow();
        var entry =
                new RunData.OneValue(new Value(new SavedValue(new byte[Transaction.MOST_BYTES + 1], List.of()), false));
        var change = new Transaction();
        lease.data().append(change, entry);
        assertTrue(lease.write(change));
        assertEquals(1, lease.data().read(0, RunData.OneValue.class, read -> assertEquals(entry, read)));
    }
}
