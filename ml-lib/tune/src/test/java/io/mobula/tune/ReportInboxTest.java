package io.mobula.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.tune.exec.TaskId;
import io.mobula.tune.exec.TrialCall;
import io.mobula.tune.request.SweepRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReportInboxTest {
    private static final Duration SOON = Duration.ofMillis(20);
    private static final Duration NEVER = Duration.ofHours(1);

    private static TrialMessage.Reported report(int iteration) {
        return new TrialMessage.Reported(
                3, 1, "node-1", iteration, 0.5, "metrics", new TrialCheckpoint.None(), false, false);
    }

    private static Reply goOn(int iteration) {
        return new Reply(new TaskId(3, 1), TrialCall.report(iteration), Optional.empty());
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    /** Without this limit, an inbox on a draining node would wait for ever for calls that no longer reach it. */
    @Test
    void unansweredCallsTimeOutAndLoseNoReport() throws Exception {
        var inbox = new ReportInbox(SOON);
        assertEquals(List.of(), get(inbox.exchange(List.of())));
        assertEquals(Optional.empty(), get(inbox.report(report(1))));
        assertEquals(Optional.empty(), get(inbox.report(report(1))));
        assertEquals(List.of(report(1)), get(inbox.exchange(List.of())), "once, though it was told twice");
    }

    @Test
    void theAnswerToARepeatedReportIsNotTakenForThatToTheNext() throws Exception {
        var inbox = new ReportInbox(NEVER);
        CompletableFuture<Optional<Reply>> next = inbox.report(report(2)).toCompletableFuture();
        inbox.reply(List.of(goOn(1)));
        assertFalse(next.isDone());
        inbox.reply(List.of(goOn(2)));
        assertEquals(Optional.of(goOn(2)), get(next));
    }

    @Test
    void aRequestDoesNotGetTheReplyOfAReportWithItsNumber() throws Exception {
        var inbox = new ReportInbox(NEVER);
        var request = new TrialMessage.Requested(3, 1, "node-1", TrialCall.request(2), new SweepRequest.Prune());
        CompletableFuture<Optional<Reply>> answer = inbox.request(request).toCompletableFuture();
        inbox.reply(List.of(goOn(2)));
        assertFalse(answer.isDone());
        inbox.reply(List.of(new Reply(request.task(), request.id(), Optional.empty())));
        Reply reply = get(answer).orElseThrow();
        assertEquals(TrialCall.request(2), reply.call());
    }
}
