package io.mobula.train;

import io.mobula.api.Mobula;
import io.mobula.api.spi.LostProcess;
import io.mobula.api.spi.NodeSockets;
import io.mobula.api.spi.PrintableError;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.system.Sigterm;
import io.mobula.train.collective.CollectiveException;
import io.mobula.train.collective.Endpoint;
import io.mobula.train.collective.Hub;
import io.mobula.train.collective.Membership;
import io.mobula.train.collective.Position;
import io.mobula.train.collective.Token;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The actor that runs one rank in one attempt.
 *
 * <p>Concurrency: {@link #run} occupies the default concurrency group while the loop runs. {@link #abort} and
 * {@link #rankPosition} use the group {@value #CONTROL} at the same time.
 */
class WorkerActor implements AutoCloseable {
    static final String CONTROL = "control";

    private final Hub hub;
    private @Nullable Thread runner;
    private @Nullable Membership membership;
    private @Nullable RankWorker worker;
    private @Nullable CollectiveException aborted;

    WorkerActor(String node, String host, Token token, NodeSockets sockets) {
        this.hub = Hub.open(node, host, token, sockets);
    }

    Endpoint endpoint() {
        return hub.endpoint();
    }

    <R extends @Nullable Object> R run(Assignment assignment, TrainLoop<? extends R> loop) throws Exception {
        try {
            began();
            return run(assignment, join(assignment), loop);
        } finally {
            ended();
        }
    }

    private <R extends @Nullable Object> R run(Assignment assignment, Membership member, TrainLoop<? extends R> loop)
            throws Exception {
        Optional<String> failure = Optional.empty();
        try {
            var rank = new RankWorker(assignment, member, Mobula.current());
            current(rank);
            return rank.run(loop);
        } catch (Throwable e) {
            // Decided before this rank leaves the group: the others fail then, and their failures must not look like
            // the cause.
            Optional<CollectiveException> cause = abortCause();
            failure = Optional.of(SecretMask.ofProcess().apply("failed: " + PrintableError.of(e)));
            Optional<String> signal = cause.isEmpty() ? Sigterm.loss() : Optional.empty();
            if (signal.isPresent())
                throw CollectiveException.aborted(assignment.name() + " was lost: " + signal.get())
                        .during(e);
            Optional<RankLost> lost = LostProcess.in(e).map(RankLost::new);
            if (lost.isPresent())
                throw cause.isEmpty() ? lost.get() : cause.get().during(lost.get());
            if (cause.isEmpty() || e instanceof CollectiveException) throw e;
            throw cause.get().during(e);
        } finally {
            failure.ifPresentOrElse(member::leave, member::end);
        }
    }

    /** Stops listening for other ranks, in case the actor ends before its group has connected. */
    @Override
    public void close() {
        hub.close();
    }

    private Membership join(Assignment assignment) {
        try (hub) {
            Membership member = hub.join(
                    assignment.rank(),
                    assignment.group(),
                    assignment.limits().join(),
                    assignment.limits().hang());
            joined(member);
            return member;
        }
    }

    private synchronized void began() {
        if (aborted != null) throw aborted;
        runner = Thread.currentThread();
    }

    private synchronized void current(RankWorker rank) {
        worker = rank;
    }

    /** Clears the interrupt flag that {@link #abort} may have set, because the thread will do other work next. */
    private synchronized void ended() {
        runner = null;
        if (aborted != null) Thread.interrupted();
    }

    private synchronized Optional<CollectiveException> abortCause() {
        return Optional.ofNullable(aborted);
    }

    private synchronized void joined(Membership member) {
        membership = member;
        if (aborted != null) member.abort(aborted);
    }

    /**
     * Ends the loop with this reason. A running collective call fails with it, and so do later ones; any other wait is
     * interrupted.
     */
    synchronized void abort(String why) {
        aborted = CollectiveException.aborted(why);
        if (membership != null) membership.abort(aborted);
        if (runner != null) runner.interrupt();
    }

    /**
     * Where the loop of a rank is.
     *
     * @param position the rank's newest collective call; empty before the group has connected
     * @param waiting the report that the loop waits in
     * @param stack the frames of the user's code, innermost first
     */
    record RankPosition(Optional<Position> position, OptionalLong waiting, List<String> stack) {}

    synchronized RankPosition rankPosition() {
        Thread thread = runner;
        StackTraceElement[] frames = thread == null ? new StackTraceElement[0] : thread.getStackTrace();
        if (LoopStack.isInPython(frames)) return new RankPosition(Optional.empty(), OptionalLong.empty(), List.of());
        List<String> stack = LoopStack.frames(frames);
        RankWorker rank = worker;
        return new RankPosition(
                Optional.ofNullable(membership).map(Membership::position),
                rank == null ? OptionalLong.empty() : rank.waiting(),
                stack);
    }
}
