package io.mobula.tune;

import io.mobula.api.spi.Unlisted;
import io.mobula.run.host.Threads;
import io.mobula.tune.exec.TrialCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The actor through which the trials of a sweep report. It stores their messages until the sweep's process fetches them, and returns the replies. The sweep's process must fetch them, because the nodes cannot open connections to it.
 *
 * <p>The actor makes no decisions and may be lost. Trials and the sweep then repeat their calls to the restarted actor.
 *
 * <p>Thread safety: any thread. Limits: each task of a trial has at most one open call for each worker, and one more message that was not fetched.
 */
@Unlisted
sealed class ReportInbox implements AutoCloseable permits TrialHost {
    /** How long a call may wait for an answer before the caller must repeat it. While a node drains, no new calls reach its actors, so calls without this limit would never end and would keep this actor on the node. */
    static final Duration LONGEST = Duration.ofSeconds(5);

    private record OpenCall(int trial, int run, TrialCall call) {}

    private final Duration longest;
    private final Map<OpenCall, CompletableFuture<Optional<Reply>>> open = new HashMap<>();
    private final List<TrialMessage> arrived = new ArrayList<>();
    private final ReportBatching batching = new ReportBatching();
    private Optional<CompletableFuture<List<TrialMessage>>> sweep = Optional.empty();
    private boolean isTimerSet;
    private Optional<InboxMover> mover = Optional.empty();

    /** The factory of an actor with restarts. */
    ReportInbox() {
        this(LONGEST);
        mover = Optional.of(new InboxMover());
        mover.get().start(this);
    }

    ReportInbox(Duration longest) {
        this.longest = longest;
    }

    // ---- calls of trials

    synchronized void began(TrialMessage.Began message) {
        pass(message);
    }

    /** Answers a report with the sweep's reply. If the reply takes too long, the answer is empty, and the trial must repeat the report. */
    synchronized CompletionStage<Optional<Reply>> report(TrialMessage.Reported message) {

        arrived.removeIf(earlier -> earlier instanceof TrialMessage.Reported
                && earlier.trial() == message.trial()
                && earlier.run() == message.run());
        return passAndWait(message, TrialCall.report(message.iteration()));
    }

    /** Answers a request in the same way. */
    synchronized CompletionStage<Optional<Reply>> request(TrialMessage.Requested message) {
        arrived.remove(message);
        return passAndWait(message, message.id());
    }

    private CompletionStage<Optional<Reply>> passAndWait(TrialMessage message, TrialCall call) {
        CompletableFuture<Optional<Reply>> answer = new CompletableFuture<>();
        open.values().removeIf(CompletableFuture::isDone);
        open.put(new OpenCall(message.trial(), message.run(), call), answer);
        batching.reported(message.trial(), System.nanoTime());
        pass(message);
        return answer.completeOnTimeout(Optional.empty(), longest.toMillis(), TimeUnit.MILLISECONDS);
    }

    // ---- calls of the sweep

    /** Passes replies on to the trials that still wait for them. */
    synchronized void reply(List<Reply> replies) {
        for (Reply reply : replies) {
            CompletableFuture<Optional<Reply>> answer =
                    open.remove(new OpenCall(reply.trial(), reply.run(), reply.call()));
            if (answer == null) continue;
            if (reply.verdict() == Reply.Verdict.END) batching.ended(reply.trial());
            else batching.replied(reply.trial(), System.nanoTime());
            answer.complete(Optional.of(reply));
        }
    }

    /** Passes replies on, and answers with the next messages as soon as {@link ReportBatching} allows. The answer is empty if that takes too long, or if the sweep calls again before. */
    synchronized CompletionStage<List<TrialMessage>> exchange(List<Reply> replies) {
        reply(replies);
        sweep.ifPresent(earlier -> earlier.complete(List.of()));
        CompletableFuture<List<TrialMessage>> next = new CompletableFuture<>();
        sweep = Optional.of(next);
        handOver();
        return next.completeOnTimeout(List.of(), longest.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Passes the last replies on, and ends the open call of {@link #exchange}. */
    synchronized void close(List<Reply> replies) {
        reply(replies);
        wake();
    }

    @Override
    public void close() {
        mover.ifPresent(InboxMover::close);
    }

    /** Forgets all messages, and has the trials repeat their open reports at once. */
    synchronized void reset() {
        wake();
        arrived.clear();
        open.values().forEach(answer -> answer.complete(Optional.empty()));
        open.clear();
    }

    /** Ends the open call of {@link #exchange}. */
    synchronized void wake() {
        sweep.ifPresent(waiting -> waiting.complete(List.of()));
        sweep = Optional.empty();
    }

    private void pass(TrialMessage message) {
        arrived.add(message);
        handOver();
    }

    private void handOver() {
        if (arrived.isEmpty() || sweep.isEmpty()) return;
        long nowNanos = System.nanoTime();
        long waitNanos = batching.waitNanos(nowNanos);
        if (waitNanos > 0) {
            if (!isTimerSet)
                CompletableFuture.delayedExecutor(waitNanos, TimeUnit.NANOSECONDS, Threads::start)
                        .execute(this::timerEnded);
            isTimerSet = true;
            return;
        }
        batching.handedOver(nowNanos);
        if (sweep.get().complete(List.copyOf(arrived))) arrived.clear();
        sweep = Optional.empty();
    }

    private synchronized void timerEnded() {
        isTimerSet = false;
        handOver();
    }
}
