package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.spi.Providers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AnswerThreadTest {
    @Test
    void theListenersThreadReadsAnAnswerUnlessItHasEndedOrTheCallHasFailed() throws Exception {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            var loop = new LinkedBlockingQueue<Runnable>();
            ObjectRef<String> call = mobula.submit(() -> "answer");
            CompletableFuture<String> answer = Providers.get().future(call, loop::add);
            Runnable reading = loop.take();
            assertFalse(answer.isDone());
            reading.run();
            assertEquals("answer", answer.resultNow());

            CompletableFuture<String> late = Providers.get().future(call, _ -> {
                throw new RejectedExecutionException("ended");
            });
            assertEquals("answer", late.get());

            ObjectRef<Integer> failing = mobula.submit(() -> Integer.parseInt("x"));
            assertThrows(ExecutionException.class, Providers.get().future(failing, loop::add)::get);
        }
    }
}
