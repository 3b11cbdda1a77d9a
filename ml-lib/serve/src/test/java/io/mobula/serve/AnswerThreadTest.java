package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.spi.Providers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AnswerThreadTest {
    @Test
    void theListenersThreadReadsTheFirstElementOfAStream() throws Exception {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded());
                ObjectStream<String> two =
                        mobula.stream(out -> List.of("a", "b").forEach(out::emit))) {
            var loop = new LinkedBlockingQueue<Runnable>();
            var first = Providers.get().first(two, loop::add);
            loop.take().run();
            assertEquals(Optional.of("a"), first.resultNow());
            assertEquals(List.of("b"), two.stream().toList());

            ObjectStream<Integer> failing = mobula.stream(out -> out.emit(Integer.parseInt("x")));
            assertThrows(ExecutionException.class, Providers.get().first(failing, loop::add)::get);

            ObjectStream<String> silent = mobula.stream(_ -> new CountDownLatch(1).await());
            var none = Providers.get().first(silent, loop::add);
            silent.close();
            assertEquals(Optional.empty(), none.get());
        }
    }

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
