package io.mobula.run.duty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No wake of a worker is lost, because a trigger would then never fire. */
class WorkerTableTest {
    private final AtomicLong clock = new AtomicLong(1_000_000);
    private final WorkerTable table = new WorkerTable(clock::get);

    /** Has an entry for each call that has begun. The call returns when the test completes that entry. */
    private final BlockingQueue<CompletableFuture<Wake>> calls = new LinkedBlockingQueue<>();

    private final Worker worker = () -> {
        var answer = new CompletableFuture<Wake>();
        calls.add(answer);
        return answer.join();
    };

    @BeforeEach
    void start() {
        Thread.ofPlatform().daemon().start(table::followClock);
        table.changed("item", () -> worker);
    }

    @AfterEach
    void close() {
        table.close();
        calls.forEach(call -> call.complete(Wake.NEVER));
    }

    private CompletableFuture<Wake> nextCall() throws InterruptedException {
        return Optional.ofNullable(calls.poll(1, TimeUnit.MINUTES))
                .orElseThrow(() -> new AssertionError("The worker was not called"));
    }

    @Test
    void changesDuringACallBringAnotherOneAfterIt() throws Exception {
        CompletableFuture<Wake> first = nextCall();
        for (int i = 0; i < 10; i++) table.changed("item", () -> worker);
        assertEquals(0, calls.size());
        first.complete(Wake.NEVER);
        assertTrue(nextCall().complete(Wake.NEVER));
    }

    @Test
    void aWorkerThatHasThrownIsCalledAgainLater() throws Exception {
        var failures = new Semaphore(0);
        var ticking = new WorkerTable(() -> clock.addAndGet(10_000));
        try {
            ticking.changed("failing", () -> () -> {
                failures.release();
                throw new IllegalStateException("The journal is away");
            });
            assertTrue(failures.tryAcquire(3, 1, TimeUnit.MINUTES));
        } finally {
            ticking.close();
        }
    }

    @Test
    void aWorkerThatBeginsToWatchRunsLooksAgainAndThenHearsOfTheirChanges() throws Exception {
        Wake watch = Wake.NEVER.orOnRunsOf("job");
        nextCall().complete(watch);
        nextCall().complete(watch);
        table.runsChanged(Set.of("other", "job"));
        CompletableFuture<Wake> last = nextCall();
        assertTrue(table.watchesRuns());
        table.remove("item");
        last.complete(watch);
        assertFalse(table.watchesRuns());
    }

    @Test
    void theReaderOfTheFeedWaitsForAWatcherAndThenWakesIt() throws Exception {
        var watched = CompletableFuture.supplyAsync(table::awaitWatcher, Thread::startVirtualThread);
        Wake watch = Wake.NEVER.orOnRunsOf("job");
        CompletableFuture<Wake> first = nextCall();
        assertFalse(watched.isDone());
        first.complete(watch);
        nextCall().complete(watch);
        assertTrue(watched.get(1, TimeUnit.MINUTES));

        table.wakeWatchers();
        nextCall().complete(Wake.NEVER);
        table.close();
        assertFalse(table.awaitWatcher());
    }

    @Test
    void aWorkerIsCalledAtItsSignalAndAtItsTime() throws Exception {
        var signal = new CompletableFuture<Boolean>();
        nextCall().complete(Wake.NEVER.orOn(signal));
        signal.complete(true);
        nextCall().complete(Wake.NEVER.orAt(clock.get() + 10));
        clock.addAndGet(10);
        assertTrue(nextCall().complete(Wake.NEVER));
    }
}
