package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.Test;

class LongPollsTest {
    @Test
    void aControllerThatHasToMoveAnswersItsOpenCallsAtOnce() throws Exception {
        var table = new Table(3, List.of());
        try (ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor()) {
            List<Object> answers = loop.submit(() -> {
                        var polls = new LongPolls(loop);
                        var watch = polls.table(3, 3, () -> table).toCompletableFuture();
                        var deploy = polls.settled(1, true).toCompletableFuture();
                        var removal = polls.gone("mood", false).toCompletableFuture();
                        polls.answerAll();
                        return List.<Object>of(watch.resultNow(), deploy.resultNow(), removal.resultNow());
                    })
                    .get();
            assertEquals(List.of(table, new DeployProgress.Pending(), false), answers);
        }
    }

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
