package io.mobula.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ConcurrentlyTest {
    @Test
    void returnsAfterAllActionsWhichRunAtTheSameTime() throws InterruptedException {
        var allBegun = new Phaser(3);
        Set<Integer> done = ConcurrentHashMap.newKeySet();

        Concurrently.forEach("test", List.of(1, 2, 3), item -> {
            allBegun.arriveAndAwaitAdvance();
            done.add(item);
        });

        assertEquals(Set.of(1, 2, 3), done);
    }

    @Test
    void aFailureInterruptsTheOtherActions() throws InterruptedException {
        var bothBegun = new Phaser(2);
        var interrupted = new CountDownLatch(1);

        var thrown = assertThrows(
                IllegalStateException.class,
                () -> Concurrently.forEach("test", List.of("fails", "waits"), item -> {
                    bothBegun.arriveAndAwaitAdvance();
                    if (item.equals("fails")) throw new IllegalStateException(item);
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException expected) {
                        interrupted.countDown();
                    }
                }));

        assertEquals("fails", thrown.getMessage());
        interrupted.await();
    }
}
