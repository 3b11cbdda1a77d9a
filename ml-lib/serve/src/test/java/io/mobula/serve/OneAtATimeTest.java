package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.api.ActorFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A class that was written for one caller. */
@Timeout(60)
class OneAtATimeTest {
    /** Its health check runs the model. */
    static final class Echo implements HealthCheck {
        private final StringBuilder buffer = new StringBuilder();

        String echo(String text, Runnable meanwhile) {
            buffer.setLength(0);
            buffer.append(text);
            meanwhile.run();
            return buffer.toString();
        }

        @Override
        public void check() {
            var _ = echo("check", () -> {});
        }
    }

    @Test
    void onlyClassesThatAreKnownToBeThreadSafeGetSeveralRequestsByDefault() {
        assertEquals(1, Deployment.of("a", Echo.class).options().maxOngoing(Echo.class));
        assertEquals(8, Deployment.of("a", Echo.class).maxOngoing(8).options().maxOngoing(Echo.class));
        assertEquals(16, new Options().maxOngoing(ModelServer.class));
    }

    @Test
    void theHealthCheckWaitsForTheRunningRequest() throws Exception {
        ActorFactory<Echo> factory = Echo::new;
        var replica = new Replica("echo#1", Samples.blueprints("echo", factory));
        var entered = new Semaphore(0);
        var gate = new Semaphore(0);
        var answer = CompletableFuture.supplyAsync(
                () -> replica.invoke(echo -> ((Echo) echo).echo("ada", () -> {
                    entered.release();
                    gate.acquireUninterruptibly();
                })),
                Thread::startVirtualThread);
        entered.acquire();
        Thread check = Thread.ofPlatform().start(replica::report);
        while (check.isAlive() && check.getState() != Thread.State.WAITING) Thread.onSpinWait();
        assertFalse(answer.isDone());
        gate.release();
        assertEquals("ada", answer.get());
        check.join();
    }
}
