package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.Unlisted;
import io.mobula.serve.core.ReplicaHealth;
import io.mobula.serve.core.ReplicaHealth.State;
import io.mobula.serve.monitor.RequestCounts;
import io.mobula.serve.openai.TokenFigures;
import io.mobula.serve.util.Errors;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches one replica for the controller: asks it for a report and its vitals once a second, lets {@link ReplicaHealth} judge them, and tells the controller when the replica is ready, drained or lost. Runs in the controller's loop. */
final class ReplicaMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMonitor.class);
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    sealed interface Finding {
        /**
         * The replica works.
         *
         * @param processEnding whether its process is about to end and waits for the replica, or the replica is worn
         */
        record Answered(String replica, boolean processEnding) implements Finding {}

        /** The draining replica runs a request whose client still waits. */
        record Awaited(String replica) implements Finding {}

        record Drained(String replica) implements Finding {}

        /** The replica has run this many requests since its last report. */
        record Ran(String replica, long requests, long errors) implements Finding {}

        /** The replica has sent the durations of its requests. */
        record Counted(String replica, RequestCounts before, RequestCounts now) implements Finding {}

        /** The metric of the replica needs this many replicas. */
        record Measured(String replica, double neededReplicas) implements Finding {}

        /** The replica has another state than before. */
        record Judged(String replica, ReplicaHealth.Decision decision) implements Finding {}

        /** The replica answers, but must be replaced. */
        record Worn(String replica) implements Finding {}

        /** The replica has died. */
        record Lost(String replica, Throwable error) implements Finding {}
    }

    private final String id;
    private final ActorHandle<Replica> handle;
    private final Executor loop;
    private final Consumer<Finding> findings;
    private final LongSupplier timeoutNanos;
    private final ReplicaHealth health = new ReplicaHealth();
    private State state = State.WORKING;
    private boolean asking;
    private boolean measuring;
    /** Whether the user's factory has ended. Until then, questions have no time limit but {@code deployTimeout}. */
    private boolean hasAnswered;

    private long lookedNanos = System.nanoTime();
    private boolean over;

    private Replica.@Nullable Report report;
    private @Nullable RequestCounts counts;
    private boolean counting;

    /** False while a question is open, and once the replica has said that it has no metric. */
    private boolean asksForMetric = true;

    /** Null until the replica drains. */
    private @Nullable Supplier<Optional<Duration>> streamLimit;

    /** @param timeoutNanos gives the timeout of the replica's requests */
    ReplicaMonitor(
            String id,
            ActorHandle<Replica> handle,
            LongSupplier timeoutNanos,
            Executor loop,
            Consumer<Finding> findings) {
        this.timeoutNanos = timeoutNanos;
        this.id = id;
        this.handle = handle;
        this.loop = loop;
        this.findings = findings;
    }

    ActorHandle<Replica> handle() {
        return handle;
    }

    Optional<Replica.Report> report() {
        return Optional.ofNullable(report);
    }

    boolean isStalled() {
        return state == State.STALLED;
    }

    void tick(long nowNanos) {
        if (over || nowNanos - lookedNanos < ReplicaHealth.INTERVAL_NANOS) return;
        lookedNanos = nowNanos;
        if (streamLimit != null)
            askWhetherAwaited(handle.withGroup(Starter.CONTROL).withTimeout(PATIENCE), streamLimit.get());
        ask();
        measure();
    }

    private void measure() {
        if (measuring) return;
        measuring = true;
        ActorHandle<Replica> control = handle.withGroup(Starter.CONTROL);
        var _ = (hasAnswered ? control.withTimeout(PATIENCE) : control)
                .call(Replica::vitals)
                .toCompletableFuture()
                .whenCompleteAsync(
                        (vitals, _) -> {
                            measuring = false;
                            if (!hasAnswered && asking) health.checkBegan(System.nanoTime());
                            hasAnswered = true;
                            health.measured(Optional.ofNullable(vitals), System.nanoTime());
                            judge();
                        },
                        loop);
    }

    private void judge() {
        if (over) return;
        ReplicaHealth.Decision decision = health.decide(timeoutNanos.getAsLong(), System.nanoTime());
        boolean hasChanged = decision.state() != state;
        state = decision.state();
        if (hasChanged) findings.accept(new Finding.Judged(id, decision));
        if (state == State.WORN) findings.accept(new Finding.Worn(id));
    }

    /** Asks the replica for a report. The question has no time limit, because its health check may wait behind requests. */
    void ask() {
        if (asking || over) return;
        asking = true;
        health.checkBegan(System.nanoTime());
        var _ = handle.withGroup(Starter.CONTROL)
                .call(Replica::report)
                .toCompletableFuture()
                .whenCompleteAsync(this::answered, loop);
    }

    @Unlisted
    private void askWhetherAwaited(ActorHandle<Replica> control, Optional<Duration> ofStreams) {
        var _ = control.call(replica -> replica.isAwaited(ofStreams))
                .toCompletableFuture()
                .thenAcceptAsync(
                        awaited -> {
                            if (awaited && !over) findings.accept(new Finding.Awaited(id));
                        },
                        loop);
    }

    private void answered(Replica.@Nullable Report answer, @Nullable Throwable error) {
        asking = false;
        if (over) return;
        hasAnswered = true;
        if (answer != null) reportTraffic(answer.traffic());
        if (answer != null && answer.unhealthy().isEmpty()) {
            report = answer;
            health.checkEnded(Optional.empty());
            if (counts == null) count();
            findings.accept(new Finding.Answered(id, answer.isProcessEnding() || state == State.WORN));
            if (asksForMetric && streamLimit == null) askForMetric();
            return;
        }
        if (answer != null) report = answer;
        Throwable why = error == null ? null : Errors.unwrapped(error);
        if (why instanceof ActorDiedException) findings.accept(new Finding.Lost(id, why));
        else health.checkEnded(Optional.of(answer == null ? String.valueOf(why) : answer.unhealthy()));
    }

    private void askForMetric() {
        asksForMetric = false;
        var _ = handle.withGroup(Starter.CONTROL)
                .withTimeout(PATIENCE)
                .call(Replica::neededReplicas)
                .toCompletableFuture()
                .whenCompleteAsync(
                        (needed, error) -> {
                            asksForMetric = error != null || needed.isPresent();
                            if (error == null && !over)
                                needed.ifPresent(replicas -> findings.accept(new Finding.Measured(id, replicas)));
                        },
                        loop);
    }

    private void reportTraffic(ServeStatus.Traffic now) {
        ServeStatus.Traffic before = report == null ? ServeStatus.Traffic.NONE : report.traffic();
        if (now.requests() > before.requests())
            findings.accept(new Finding.Ran(id, now.requests() - before.requests(), now.errors() - before.errors()));
    }

    Optional<TokenFigures> tokens() {
        return report().flatMap(Replica.Report::tokens);
    }

    /** Asks a replica that has started for its counts. The first answer is only the base for later ones. */
    void count() {
        if (counting || over || report == null) return;
        counting = true;
        var _ = handle.withGroup(Starter.CONTROL)
                .withTimeout(PATIENCE)
                .call(Replica::counts)
                .toCompletableFuture()
                .whenCompleteAsync(
                        (now, error) -> {
                            counting = false;
                            if (error != null || over) return;
                            if (counts != null) findings.accept(new Finding.Counted(id, counts, now));
                            counts = now;
                        },
                        loop);
    }

    /** @param ofStreams gives the time for which the replica waits for its streams; empty if it waits until they end */
    void drain(Supplier<Optional<Duration>> ofStreams) {
        streamLimit = ofStreams;
        count();
        var _ = handle.withGroup(Starter.CONTROL)
                .callAsync(Replica::drain)
                .toCompletableFuture()
                .whenCompleteAsync(
                        (_, error) -> {
                            if (over) return;
                            findings.accept(error == null ? new Finding.Drained(id) : new Finding.Lost(id, error));
                        },
                        loop);
    }

    void kill() {
        over = true;
        handle.kill();
    }

    /** Kills a replica whose handle is not known, because its starter or the controller died just after creating it. Otherwise the replica would keep its resources forever. */
    static void killByName(Mobula mobula, String id) {
        try {
            mobula.find(Replica.class, Starter.actor(id)).ifPresent(ActorHandle::kill);
        } catch (MobulaException e) {
            LOG.warn("Could not kill replica {}, which may still hold its resources: {}", id, e.getMessage());
        }
    }
}
