package io.mobula.node;

import io.mobula.control.client.ControlClient;
import io.mobula.core.control.DrainRules;
import io.mobula.core.control.Draining;
import io.mobula.core.control.Operation;
import io.mobula.core.control.OperationAnswer;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;

/**
 * Drains a node that must stop within a given time (CTL-23). It asks the control log for an ordinary drain, which
 * {@link NodeDrain} carries out, and asks again if that drain is cancelled.
 *
 * <p>Thread safety: any thread.
 */
final class NodeTermination implements AutoCloseable {
    /** The node keeps a fifth of its time, and at most this, to end its executors and to say goodbye. */
    private static final Duration MAX_STOP_TIME = Duration.ofSeconds(5);

    private static final Duration LEADER_WAIT = Duration.ofSeconds(5);
    /** Nodes that are terminated together get their signals within this time. */
    private static final Duration SIGNAL_SPREAD = Duration.ofSeconds(1);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);
    private static final Logger LOG = LazyLogger.of(NodeTermination.class);

    /** The operations that a termination needs from its node. */
    interface Node {
        /** Drains the node and its executors, although the control log does not say so. */
        void drainAlone();

        /** Describes the work and data that would be lost now. */
        Optional<String> blockers();

        void leave(Draining.Aim aim);
    }

    private final String name;
    private final ControlClient control;
    private final Node node;
    private final Duration grace;
    private final long startNanos = System.nanoTime();
    private final ScheduledExecutorService requests = Threads.scheduler("mobula-termination");
    private final ScheduledExecutorService deadline = Threads.scheduler("mobula-termination-deadline");

    private volatile boolean othersNeedNode = true;
    /** Empty until a leader has answered. Only the thread of requests uses this field and the next. */
    private List<OperationAnswer.Keeper> keepers = List.of();

    private boolean drainsAlone;

    NodeTermination(String name, ControlClient control, Node node, Duration grace) {
        this.name = name;
        this.control = control;
        this.node = node;
        this.grace = grace;
    }

    void start() {
        Duration workTime = grace.minus(Collections.min(List.of(grace.dividedBy(5), MAX_STOP_TIME)));
        LOG.info("This node is being terminated. Its work has {} ms to finish or move.", workTime.toMillis());
        var _ = deadline.schedule(this::timeIsUp, workTime.toNanos(), TimeUnit.NANOSECONDS);
        var _ = requests.scheduleWithFixedDelay(this::check, 0, CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The reason why the node should stay although it has no work of its own. */
    Optional<String> blocker() {
        return othersNeedNode ? Optional.of("the control log, which other draining nodes need") : Optional.empty();
    }

    private void check() {
        try {
            if (keepers.isEmpty() || !control.view().draining(control.self()).equals(Optional.of(wantedDrain())))
                requestDrain();
            othersNeedNode = control.view().nodes().size() > 1 && keepsLogForOthers();
        } catch (ExecutionException | TimeoutException noLeader) {
            othersNeedNode = false;
            if (drainsAlone) return;
            LOG.warn("No leader of the control log answers. Running work may finish, but cannot move.");
            drainsAlone = true;
            node.drainAlone();
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private Draining wantedDrain() {
        return new Draining(
                control.self(), DrainRules.aimAtTermination(name, keepers, control.view()), grace.toMillis());
    }

    /** After a refusal, the next check chooses the aim from newer facts. */
    private void requestDrain() throws ExecutionException, TimeoutException, InterruptedException {
        if (await(control.operate(new Operation.Report())) instanceof OperationAnswer.Reported report)
            keepers = report.keepers();
        var _ = await(control.operate(new Operation.Drain(name, wantedDrain().aim(), grace.toMillis())));
    }

    private boolean keepsLogForOthers() throws ExecutionException, TimeoutException, InterruptedException {
        if (control.journal().isEmpty()) return false;
        if (System.nanoTime() - startNanos < SIGNAL_SPREAD.toNanos()) return true;
        return wantedDrain().aim() == Draining.Aim.RESTART
                && DrainRules.drainsNeedLog(keepers, await(control.wholeView()));
    }

    private static <T> T await(CompletionStage<T> answer)
            throws ExecutionException, TimeoutException, InterruptedException {
        return answer.toCompletableFuture().get(LEADER_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void timeIsUp() {
        node.blockers()
                .ifPresent(what -> LOG.warn(
                        "This node stops although it still has {}. To allow more time, raise node.termination-grace.",
                        what));
        node.leave(Draining.Aim.LEAVE);
    }

    @Override
    public void close() {
        requests.shutdownNow();
        deadline.shutdownNow();
    }
}
