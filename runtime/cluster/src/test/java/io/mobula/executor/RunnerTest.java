package io.mobula.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.host.HostedTask;
import io.mobula.core.host.HostedTasks;
import io.mobula.core.message.Outcome;
import io.mobula.wire.value.Encoded;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** With long bodies the monitor rests, so each queued body must get its thread in another way. */
class RunnerTest {
    private static final Duration BODY = Duration.ofMillis(2);
    private static final int LONG_BODIES = 20;
    private static final Outcome DONE = new Outcome.Inline(new Encoded(new byte[0], List.of()), List.of());

    private final Semaphore ends = new Semaphore(0);
    private final AtomicReference<Runnable> atNextEnd = new AtomicReference<>(() -> {});
    private final Runner runner = new Runner("worker", (_, _) -> takeLong(), (_, _, _, _) -> {
        atNextEnd.getAndSet(() -> {}).run();
        ends.release();
    });

    @BeforeEach
    void runLongBodies() throws InterruptedException {
        for (int i = 0; i < LONG_BODIES; i++) {
            runner.start(task());
            ends.acquire();
        }
        assertTrue(runner.hasLongBodies());
    }

    @AfterEach
    void close() {
        runner.close();
    }

    @Test
    void aReadingThreadLeavesLongBodiesToAWorker() throws Exception {
        var thread = new CompletableFuture<Thread>();
        runner.setRunsQueuedBodies(true);
        runner.start(_ -> thread.complete(Thread.currentThread()));
        runner.setRunsQueuedBodies(false);

        assertFalse(runner.runNextIfShort());
        assertNotSame(Thread.currentThread(), thread.get(30, TimeUnit.SECONDS));
    }

    @Test
    void allBodiesThatOneEndQueuesRunTogether() throws InterruptedException {
        var together = new CountDownLatch(3);
        atNextEnd.set(() -> {
            for (int i = 0; i < 3; i++) runner.start(_ -> meet(together));
        });

        runner.start(task());

        assertTrue(together.await(30, TimeUnit.SECONDS));
    }

    @Test
    void aBodyThatAnotherWaitsForGetsAThread() throws Exception {
        var result = new CompletableFuture<Integer>();
        runner.start(_ -> {
            var child = new CompletableFuture<Integer>();
            runner.start(_ -> child.complete(7));
            result.complete(child.join());
        });

        assertEquals(7, result.get(30, TimeUnit.SECONDS));
    }

    private static HostedTask task() {
        return HostedTasks.of(1, () -> 0);
    }

    private static Outcome takeLong() {
        long endNanos = System.nanoTime() + BODY.toNanos();
        while (System.nanoTime() < endNanos) LockSupport.parkNanos(BODY.toNanos());
        return DONE;
    }

    private static void meet(CountDownLatch others) {
        others.countDown();
        try {
            others.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
