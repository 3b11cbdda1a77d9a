package io.mobula.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RecentCopyTest {
    @Test
    void withoutACopyEachCallerWaitsForTheSlowRead() throws InterruptedException {
        var answer = new CompletableFuture<String>();
        Duration maxWait = Duration.ofMillis(100);
        var copy = new RecentCopy<>(answer::join, InstantSource.system(), maxWait);
        try {
            assertEquals(Optional.empty(), copy.get());
            long startNanos = System.nanoTime();
            assertEquals(Optional.empty(), copy.get());
            // A lower bound, which no load of the machine can break.
            assertTrue(System.nanoTime() - startNanos >= maxWait.toNanos());
        } finally {
            answer.complete("tokens");
        }
    }
}
