package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.LockWait;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.error.TaskTimedOutException;
import io.mobula.process.OverdueBodies;
import io.mobula.session.host.OverdueBody;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

/** Bodies in the program's own JVM that do not end when they should. */
class OverdueBodiesTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int ALL = Runtime.getRuntime().availableProcessors();
    private static final ReentrantLock LOCK = new ReentrantLock();
    private static final CountDownLatch LOCKED = new CountDownLatch(1);

    private static CompletableFuture<OverdueBody> listen(Mobula mobula) {
        var told = new CompletableFuture<OverdueBody>();
        OverdueBodies bodies = ((MobulaSession) mobula).runtime().process().overdue();
        OverdueBody.subscribe(bodies, Duration.ofMillis(100), _ -> "search", told::complete);
        return told;
    }

    @Test
    void aBodyThatWaitsForALockGivesItsSlotBackAndIsNamed() throws Exception {
        LOCK.lock();
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            CompletableFuture<OverdueBody> told = listen(mobula);
            ObjectRef<Integer> stuck =
                    mobula.task().cpus(ALL).timeout(Duration.ofSeconds(5)).submit(() -> LockWait.on(LOCK, LOCKED));
            assertTrue(LOCKED.await(LIMIT.toSeconds(), TimeUnit.SECONDS));
            ObjectRef<Integer> next = mobula.task().cpus(ALL).submit(() -> 2);
            assertEquals(2, next.get(LIMIT));
            assertThrows(TaskTimedOutException.class, () -> stuck.get(LIMIT));
            OverdueBody body = told.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            assertEquals("search still runs 0.1 s after it was interrupted", body.describe());
            assertTrue(body.where().startsWith("io.mobula.LockWait.on("), body.where());
            assertTrue(body.frames().getLast().getClassName().equals(LockWait.class.getName()), body.stack());
        } finally {
            LOCK.unlock();
        }
    }

    @Test
    void anOutOfMemoryFailureNamesTheSizes() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            ObjectRef<Integer> greedy = mobula.submit(() -> {
                throw new IllegalStateException(new OutOfMemoryError("Java heap space"));
            });
            var failure = assertThrows(TaskFailedException.class, () -> greedy.get(LIMIT));
            assertTrue(
                    failure.getMessage().contains("ran out of memory on embedded: Java heap space ("),
                    failure.getMessage());
            assertTrue(failure.getMessage().contains(" MiB; the JVM's -Xmx raises it)"), failure.getMessage());
            assertTrue(failure.getMessage().contains("retried only if retry(…) names OutOfMemoryError"));
        }
    }

    @Test
    void aRetriedBodyWithoutMemoryIsNotSaidToGetNoRetry() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            ObjectRef<Integer> greedy = mobula.task()
                    .retry(Retry.times(1).on(OutOfMemoryError.class))
                    .submit(() -> {
                        throw new OutOfMemoryError("Java heap space");
                    });
            var failure = assertThrows(TaskFailedException.class, () -> greedy.get(LIMIT));
            assertTrue(failure.getMessage().contains("attempt 2"), failure.getMessage());
            assertFalse(failure.getMessage().contains("retried"), failure.getMessage());
        }
    }
}
