package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.Test;

class LongPollsTest {
    /** Otherwise the thread that passes the answer on could forget the call, beside the loop. */
    @Test
    void aCallIsForgottenBeforeItsAnswerIsPassedOn() {
        try (var loop = new ScheduledThreadPoolExecutor(1)) {
            loop.setRemoveOnCancelPolicy(true);
            var polls = new LongPolls(loop);
            var timersLeft =
                    polls.gone("a", false).thenApply(_ -> loop.getQueue().size());

            polls.gone("a");

            assertEquals(0, timersLeft.toCompletableFuture().resultNow());
        }
    }
}
